namespace Approvals.Host.Tests.Auth.Workloads;

public sealed class SqlitePipeline() : Pipeline("sqlite");
