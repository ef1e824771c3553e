using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Redeeming;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "CI")]
public sealed class PostgresCollectedDecisionTests(PostgresServices services) : CollectedDecisionTests(services);
