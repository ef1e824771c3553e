namespace Approvals.Host.Tests.Runs;

public sealed class SqlitePipeline() : Pipeline("sqlite");
