namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class PostgresNamedPolicyTests(PostgresServices services) : NamedPolicyTests(services);
