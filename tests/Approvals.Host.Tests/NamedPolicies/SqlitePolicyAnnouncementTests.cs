using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.NamedPolicies;

[Collection(WithSqliteServices.Name)]
public sealed class SqlitePolicyAnnouncementTests(SqliteServices services) : PolicyAnnouncementTests(services);
