namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class PostgresPolicyAnnouncementTests(PostgresServices services) : PolicyAnnouncementTests(services);
