namespace Approvals.Api.Cluster;

public sealed record DrainView(string Node);
