using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.PersonalData;

[Collection(WithSqliteServices.Name)]
public sealed class SqlitePersonalDataTests(SqliteServices services) : PersonalDataTests(services);
