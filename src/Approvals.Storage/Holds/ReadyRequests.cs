using System.Data.Common;
using Approvals.Application.Holds;
using Approvals.Domain;
using Approvals.Domain.Reporting;
using Approvals.Domain.Starting;
using Approvals.Domain.Timers;
using Approvals.Storage.Keys;
using Approvals.Storage.Starting;

namespace Approvals.Storage.Holds;

internal sealed class ReadyRequests(SqlDatabase database) : IReadyRequests
{
    /// <remarks>Reads every ready request, because a request records only one of its holds.</remarks>
    public Task<LiftedRequests> ReleasedByAsync(Guid freeze, int limit, CancellationToken cancellationToken) => database.SnapshotAsync(
        async connection =>
        {
            var (freezes, now) = await FreezeSql.LoadAsync(connection, cancellationToken);
            var start = freezes.All.FirstOrDefault(open => open.Id == freeze)?.From ?? now;
            var items = new List<Approval>();
            var hotfixes = new List<Approval>();
            var grouped = new List<Approval>();
            var total = 0;
            await foreach (var request in CandidatesAsync(connection, start, cancellationToken))
            {
                if (request is Approval.Decided approved && HasBypassed(approved, freeze, start))
                    hotfixes.Add(request);
                if (request is Approval.Decided { Result.Outcome: ResultOutcome.Succeeded })
                    continue;
                if (!freezes.ReleasesOnLift(freeze, request, now))
                    continue;
                if (GroupKey.MayApplyTo(request))
                    grouped.Add(request);
                else
                    Add(request);
            }

            // The groups can only be read when the connection is free again.
            var withGroups = await StartGroups.AttachAsync(connection, database.Dialect, grouped, cancellationToken);
            foreach (var request in withGroups.Where(request => request.Group?.SuccessorOf(request, RunOf(request)) is null))
                Add(request);
            return new LiftedRequests(items, total, hotfixes);

            void Add(Approval request)
            {
                total++;
                if (items.Count < limit)
                    items.Add(request);
            }
        },
        cancellationToken);

    public Task<IReadOnlyList<Guid>> AllowedByAsync(Guid allowance, CancellationToken cancellationToken) => database.Requests.QueryAsync(
        "SELECT approval_id FROM ready_requests WHERE allowance_id = @allowance ORDER BY approval_id",
        new { allowance }, row => row.GetGuid(0), cancellationToken);

    public Task<IReadOnlyList<Guid>> ReleasableAsync(
        IReadOnlyList<short> shards, Guid after, int limit, CancellationToken cancellationToken) => database.Background.QueryAsync(
            $"""
            SELECT approval_id FROM ready_requests
            WHERE approval_id > @after AND shard {database.Dialect.In("@shards")}
              AND ((freeze_id IS NOT NULL AND freeze_id NOT IN (
                  SELECT f.id FROM (SELECT now() AS at) now JOIN freezes f ON {FreezeSql.IsOpen}))
                OR (freeze_id IS NULL AND now() >= (
                  SELECT w.due_at FROM approval_wakeups w
                  WHERE w.approval_id = ready_requests.approval_id AND w.kind = {TimerKind.Release:D}))
                OR {RestoreSql.WasReadyBefore("ready_requests.approval_id")})
            ORDER BY approval_id LIMIT @limit
            """,
            new { shards = shards.ToArray(), after, limit }, row => row.GetGuid(0), cancellationToken);

    private static bool HasBypassed(Approval.Decided approval, Guid freeze, DateTimeOffset start) =>
        approval.Exemptions.Any(exemption => exemption.Freezes.Contains(freeze))
        || (approval.Decision.Cause == Cause.Override && approval.Decision.At >= start);

    private static string? RunOf(Approval request) => (request as Approval.Decided)?.CollectedBy;

    private static Approval? Read(DbDataReader row)
    {
        var approval = StateRow.TryRestore(row.GetGuid(0), row.GetString(1), row.GetString(2));
        if (approval is Approval.Decided decided)
            approval = decided with { CollectedBy = row.TextOrNull(4) };
        return approval is null ? null : RestoreSql.WithRestore(approval, row, 3);
    }

    /// <summary>Approvals since the start have a separate limit, so that other policies cannot displace the earlier ones.</summary>
    private IAsyncEnumerable<Approval> CandidatesAsync(DbConnection connection, DateTimeOffset start, CancellationToken cancellationToken)
    {
        var latest = $"r.status = 'approved' ORDER BY r.decided_at DESC, r.id DESC LIMIT {LiftedRequests.SearchDepth}";
        return FindAsync($"r.id {database.Dialect.InQuery("SELECT approval_id FROM ready_requests")} ORDER BY r.id")
            .Concat(FindAsync($"r.decided_at > @start AND {latest}"))
            .Concat(FindAsync($"r.decided_at <= @start AND {latest}"))
            .OfType<Approval>();

        IAsyncEnumerable<Approval?> FindAsync(string condition) => connection.StreamAsync(
            $"""
            SELECT r.id, r.request, r.state, {RestoreSql.AfterApproval}, {CollectedDecisions.RunSql}
            FROM approval_requests r WHERE {condition}
            """,
            new { start }, Read, cancellationToken);
    }
}
