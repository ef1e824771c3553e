namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
public sealed class PostgresOperatorLimitTests(PostgresServices services) : OperatorLimitTests(services);
