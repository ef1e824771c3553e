namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class PostgresApprovalLifecycleTests(PostgresServices services) : ApprovalLifecycleTests(services);
