using Approvals.Application.Cluster;
using Approvals.Application.Maintenance;
using Microsoft.Extensions.Logging;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// Stores the state of <see cref="OutdatedRequests"/> as this version derives it from the journal. It first compares the requests that
/// existed at the upgrade, and then those that an older version has written since.
/// </summary>
/// <param name="schemaVersion">The last migration of this version.</param>
internal sealed class StateRebuild(SqlDatabase database, IOlderVersions olderVersions, int schemaVersion, ILogger<StateRebuild>? log)
    : IRebuild
{
    public const string Name = "request state";

    /// <summary>The migration that makes the existing requests outdated.</summary>
    public const int Version = 68;

    private readonly SqlDialect dialect = database.Dialect;

    /// <summary>A node of the previous release can start again at any time.</summary>
    public TimeSpan? CheckInterval => TimeSpan.FromSeconds(10);

    /// <summary>This pool has time limits, and plans that use indexes whatever the statistics say.</summary>
    private ISqlPool Pool => database.Deliveries;

    public async Task<PendingRebuild?> PendingAsync(CancellationToken cancellationToken)
    {
        if (!await HasOwnSchemaAsync(cancellationToken))
            return null;
        if (await ReadPassAsync(cancellationToken) is { } pass)
            return new PendingRebuild(Name, pass.Done, Math.Max(pass.Done, pass.Total ?? 0));
        return await ReadMarkedAsync(cancellationToken) is [] ? null : new PendingRebuild(Name, 0, 0);
    }

    public async Task<RebuildStep> AdvanceAsync(CancellationToken cancellationToken)
    {
        if (!await HasOwnSchemaAsync(cancellationToken))
            return RebuildStep.Complete;
        return await ReadPassAsync(cancellationToken) switch
        {
            null => await RepairMarkedAsync(cancellationToken),
            { Total: null } => await CountAsync(cancellationToken),
            var pass => await ContinueAsync(pass, cancellationToken),
        };
    }

    /// <summary>An older schema lacks the tables. On a newer one, this version's state is the outdated one.</summary>
    private async Task<bool> HasOwnSchemaAsync(CancellationToken cancellationToken) =>
        schemaVersion == await Pool.QuerySingleOrDefaultAsync(
            "SELECT version FROM schema_migrations ORDER BY version DESC LIMIT 1", null, row => row.GetInt32(0), cancellationToken);

    private async Task<RebuildStep> CountAsync(CancellationToken cancellationToken)
    {
        var total = await database.Unlimited.QuerySingleOrDefaultAsync(
            "SELECT count(*) FROM approval_requests WHERE id <= (SELECT last_id FROM state_rebuild)",
            null, row => row.GetInt64(0), cancellationToken);
        await Pool.ExecuteAsync("UPDATE state_rebuild SET total = @total", new { total }, cancellationToken);
        return RebuildStep.Advanced;
    }

    private async Task<RebuildStep> ContinueAsync(Pass pass, CancellationToken cancellationToken)
    {
        var batch = await CompareAsync("id > @AfterId AND id <= @LastId", pass, cancellationToken);
        if (batch.Ids.Count == 0)
        {
            await Pool.ExecuteAsync("DELETE FROM state_rebuild WHERE after_id = @AfterId", pass, cancellationToken);
            return RebuildStep.Advanced;
        }

        var suspects = batch.Suspects;
        if (await RepairAsync(suspects, cancellationToken) < suspects.Length)
            return RebuildStep.Busy;
        var moved = await Pool.ExecuteAsync(
            "UPDATE state_rebuild SET after_id = @next, done = done + @Count WHERE after_id = @AfterId",
            new { next = batch.Ids[^1], batch.Ids.Count, pass.AfterId }, cancellationToken);
        return moved == 0 ? RebuildStep.Busy : RebuildStep.Advanced;
    }

    private async Task<RebuildStep> RepairMarkedAsync(CancellationToken cancellationToken)
    {
        var marked = await ReadMarkedAsync(cancellationToken);
        if (marked.Length == 0)
            return RebuildStep.Complete;
        var batch = await CompareAsync($"id {dialect.In("@marked")}", new { marked }, cancellationToken);
        var confirmed = await batch.ConfirmUnchangedAsync(Pool, dialect, cancellationToken);
        var repaired = await RepairAsync(batch.Suspects, cancellationToken);
        // Such a node can write faster than this catches up.
        if (await olderVersions.IsOneRunningAsync(cancellationToken))
            return RebuildStep.WaitsForOlderNodes;
        return confirmed + repaired == 0 ? RebuildStep.Busy : RebuildStep.Advanced;
    }

    /// <summary>Most requests do not differ, so the comparison takes no lock.</summary>
    private Task<StateBatch> CompareAsync(string condition, object values, CancellationToken cancellationToken) => Pool.SnapshotAsync(
        connection => StateBatch.ReadAsync(connection, dialect, condition, values, "", cancellationToken), cancellationToken);

    /// <summary>Skips the requests that a commit has locked, so that it cannot cause a deadlock.</summary>
    /// <returns>The number of requests that were handled.</returns>
    private async Task<int> RepairAsync(Guid[] ids, CancellationToken cancellationToken)
    {
        if (ids.Length == 0)
            return 0;
        var batch = await Pool.TransactionAsync(
            async connection =>
            {
                var locked = await StateBatch.ReadAsync(
                    connection, dialect, $"id {dialect.In("@ids")}", new { ids }, "FOR UPDATE SKIP LOCKED", cancellationToken);
                await locked.WriteAsync(connection, dialect, cancellationToken);
                return locked;
            },
            cancellationToken);
        foreach (var (id, fault) in batch.Faults)
            log?.LogWarning("Request {ApprovalId} keeps its stored state, because its audit log does not verify: {Fault}", id, fault);
        foreach (var id in batch.WrongDecisions)
            log?.LogWarning("The stored decision of request {ApprovalId} did not match its audit log, and was replaced", id);
        return batch.Ids.Count;
    }

    /// <summary>Omits the requests that have a fault, or have been deleted.</summary>
    private async Task<Guid[]> ReadMarkedAsync(CancellationToken cancellationToken) =>
    [
        .. await Pool.QueryAsync(
            $"""
            SELECT o.approval_id FROM outdated_requests o JOIN approval_requests r ON r.id = o.approval_id
            WHERE o.fault IS NULL ORDER BY o.approval_id LIMIT {StateBatch.MaxRequests}
            """,
            null, row => row.GetGuid(0), cancellationToken),
    ];

    private Task<Pass?> ReadPassAsync(CancellationToken cancellationToken) => Pool.QuerySingleOrDefaultAsync(
        "SELECT after_id, last_id, done, total FROM state_rebuild ORDER BY last_id",
        null, row => new Pass(row.GetGuid(0), row.GetGuid(1), row.GetInt64(2), row.IsDBNull(3) ? null : row.GetInt64(3)),
        cancellationToken);

    private sealed record Pass(Guid AfterId, Guid LastId, long Done, long? Total);
}
