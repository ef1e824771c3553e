using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Requests;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "CI")]
public sealed class PostgresApprovalLifecycleTests(PostgresServices services) : ApprovalLifecycleTests(services);
