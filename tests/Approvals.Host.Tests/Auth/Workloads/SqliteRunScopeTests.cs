namespace Approvals.Host.Tests.Runs;

[Collection(WithSqlitePipeline.Name)]
public sealed class SqliteRunScopeTests(SqlitePipeline pipeline) : RunScopeTests(pipeline);
