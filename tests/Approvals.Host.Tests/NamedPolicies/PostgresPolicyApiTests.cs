using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.NamedPolicies;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Release")]
public sealed class PostgresPolicyApiTests(PostgresServices services) : PolicyApiTests(services);
