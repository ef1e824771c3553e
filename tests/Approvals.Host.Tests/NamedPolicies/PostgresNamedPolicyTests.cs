using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.NamedPolicies;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "CI")]
public sealed class PostgresNamedPolicyTests(PostgresServices services) : NamedPolicyTests(services);
