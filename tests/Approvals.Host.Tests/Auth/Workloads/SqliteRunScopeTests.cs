namespace Approvals.Host.Tests.Auth.Workloads;

[Collection(WithSqlitePipeline.Name)]
public sealed class SqliteRunScopeTests(SqlitePipeline pipeline) : RunScopeTests(pipeline);
