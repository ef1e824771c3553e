namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class PostgresPolicyNoticeTests(PostgresServices services) : PolicyNoticeTests(services);
