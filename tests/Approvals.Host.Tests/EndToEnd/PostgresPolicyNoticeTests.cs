namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
public sealed class PostgresPolicyNoticeTests(PostgresServices services) : PolicyNoticeTests(services);
