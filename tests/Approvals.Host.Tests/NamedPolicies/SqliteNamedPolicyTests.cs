using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.NamedPolicies;

[Collection(WithSqliteServices.Name)]
public sealed class SqliteNamedPolicyTests(SqliteServices services) : NamedPolicyTests(services);
