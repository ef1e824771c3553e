using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.People;

[Collection(WithSqliteServices.Name)]
public sealed class SqlitePersonTests(SqliteServices services) : PersonTests(services);
