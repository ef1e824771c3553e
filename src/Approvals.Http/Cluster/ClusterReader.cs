using Approvals.Application.AdminLog;
using Approvals.Application.Changes;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Health;
using Approvals.Application.Idempotency;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Http.Errors;

namespace Approvals.Http.Cluster;

/// <summary>
/// Reads the state of the cluster and drains nodes. The API and the cluster page both use this class, so that the roles are checked in one
/// place.
/// </summary>
public sealed class ClusterReader(
    INodeTable table, IBacklogReader backlogs, ILocalNode self, IEventStream reader, INodeChannels deliveries,
    IIdempotencyKeyStore keys, ILogger<ClusterReader> log,
    ICheckReports checks, IAdminLog adminLog, IClusterMembers? cluster = null)
{
    /// <exception cref="ProblemException">The caller is neither auditor nor operator.</exception>
    public async Task<ClusterView> ReadAsync(Caller caller, CancellationToken cancellationToken)
    {
        RequireReader(caller);
        var nodes = await table.ReadAsync(cancellationToken);
        var backlog = await backlogs.WaitingAsync(cancellationToken);
        return new ClusterView
        {
            Nodes = [.. nodes.Select(node =>
                NodeView.Of(node, self.NodeTimeout, node.Member is { } member ? cluster?.IsReachable(member) : null))],
            Pending = backlog.Pending,
            Overdue = backlog.Overdue,
            Backlog = backlog.Backlog,
            JournalLagMs = (long)reader.Lag.TotalMilliseconds,
            IsExact = backlog.IsExact,
            Self = self.Id,
            Channels = deliveries.Channels,
            Checks = checks.Latest,
        };
    }

    /// <exception cref="ProblemException">The caller is neither auditor nor operator.</exception>
    public async Task<ClusterDuties> ReadDutiesAsync(Caller caller, CancellationToken cancellationToken)
    {
        RequireReader(caller);
        if (cluster is null)
            return ClusterDuties.None;
        var nodes = await table.ReadAsync(cancellationToken);
        return new ClusterDuties(IdOf(cluster.Leader), IdOf(cluster.ShardCoordinator));

        string? IdOf(NodeAddress? member) => member is null ? null : nodes.FirstOrDefault(node => node.Member == member)?.Id;
    }

    /// <summary>Asks a node to leave. Returns its id, or null when there is no such node.</summary>
    /// <param name="node">The id of the node; null: the node that answers this request.</param>
    /// <param name="key">A repeat is about the same node, also when another one answers it. Null: without a key.</param>
    /// <exception cref="ProblemException">The caller is no operator, or the key was used with another body.</exception>
    public async Task<string?> DrainAsync(Caller caller, string? node, IdempotencyKey? key, CancellationToken cancellationToken)
    {
        if (!caller.Is(Roles.Operator))
            throw new ProblemException(new Problem(ErrorKind.Forbidden, "This action requires the operator role."));
        // A key belongs to the first body that it came with. So that of a mistyped node is not stored, because the corrected call may have
        // the same one.
        if (key is not null && node is not null && !await IsThereAsync(node, cancellationToken))
            return null;
        var id = node ?? self.Id;
        if (key is not null)
            id = await keys.FirstTargetAsync(key, id, cancellationToken) ?? throw new ProblemException(Problems.KeyReused);
        if (!await table.AskToDrainAsync(id, self.NodeTimeout, cancellationToken))
            return null;
        var change = new AdminChange("node.drained", "node:" + id, null, null) { Key = key is null ? null : "node.drained:" + key.Scope };
        await adminLog.AppendAsync(AdminCall.Of(caller), [change], approvalId: null, CancellationToken.None);
        log.LogInformation("{Operator} started draining node {Node}", caller.Name.Text, id);
        return id;
    }

    private static void RequireReader(Caller caller)
    {
        if (!caller.Is(Roles.Auditor | Roles.Operator))
            throw new ProblemException(new Problem(ErrorKind.Forbidden, "This action requires the auditor or operator role."));
    }

    private async Task<bool> IsThereAsync(string node, CancellationToken cancellationToken) =>
        (await table.ReadAsync(cancellationToken)).Any(row => row.Id == node && row.StateAfter(self.NodeTimeout) != NodeState.Gone);
}
