using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.NamedPolicies;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
[Trait("Gate", "Excluded")]
public sealed class PostgresPolicyApiTests(PostgresServices services) : PolicyApiTests(services);
