using Approvals.Application.Health;

namespace Approvals.Web.Cluster;

/// <summary>What the System status page can show while the database does not answer.</summary>
public sealed record ChecksOnlyModel(IReadOnlyList<CheckReport> Checks, DateTimeOffset Now);
