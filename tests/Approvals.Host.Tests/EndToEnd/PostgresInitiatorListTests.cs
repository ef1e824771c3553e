namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
public sealed class PostgresInitiatorListTests(PostgresServices services) : InitiatorListTests(services);
