using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Reading;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteInitiatorListTests(SqliteServices services) : InitiatorListTests(services);
