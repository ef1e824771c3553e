using System.Data.Common;
using System.Text.Json;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Storage.Journal;

namespace Approvals.Storage.Maintenance;

/// <summary>Requests whose stored rows were compared with their journal.</summary>
/// <param name="Ids">All compared requests, in order.</param>
/// <param name="Different">The derived entry of each request that differs, with the tables in which it differs.</param>
/// <param name="Faults">Why each of these requests cannot be derived.</param>
/// <param name="WrongDecisions">The requests whose stored decision differs. No older version explains that.</param>
internal sealed record StateBatch(
    IReadOnlyList<Guid> Ids, ILookup<PendingEntry, EntryTable> Different, IReadOnlyDictionary<Guid, string> Faults,
    IReadOnlyList<Guid> WrongDecisions)
{
    public const int MaxRequests = 200;

    /// <summary>A batch ends after this many bytes of requests, because their journal and their rows are all in memory.</summary>
    private const int MaxBytes = 4_000_000;

    /// <summary>The stored state of each request at the time of the comparison.</summary>
    private IReadOnlyList<ComparedState> States { get; init; } = [];

    /// <summary>The erased requests whose result columns differ from their stored state, with the correct values.</summary>
    private Dictionary<Guid, ResultColumns> ErasedResults { get; init; } = [];

    /// <summary>The requests that need a write.</summary>
    public Guid[] Suspects => [.. Different.Select(found => found.Key.Entry.Id).Concat(Faults.Keys).Concat(ErasedResults.Keys)];

    /// <summary>Compares the first requests that match. The connection must have a snapshot, or lock the requests.</summary>
    /// <param name="lockClause">The clause that locks the selected requests.</param>
    public static async Task<StateBatch> ReadAsync(
        DbConnection connection, SqlDialect dialect, string condition, object values, string lockClause, CancellationToken token)
    {
        var found = await connection.QueryAsync(
            $"""
            SELECT id, version, head_hash, state, octet_length(request), CASE WHEN title = '{Eraser.Placeholder}' THEN request END,
              result, requests_changes
            FROM approval_requests
            WHERE {condition} ORDER BY id LIMIT {MaxRequests} {dialect.Lock(lockClause)}
            """,
            values, Stored.Read, token);
        var requests = WithinSizeLimit(found);
        Guid[] ids = [.. requests.Select(request => request.Id)];
        var chains = await JournalRows.ReadAsync(connection, dialect, ids, token);
        var entries = new List<PendingEntry>();
        var faults = new Dictionary<Guid, string>();
        var wrongDecisions = new List<Guid>();
        foreach (var request in requests)
        {
            var stored = TryRead(request.State);
            var derivation = Derivation.Of(request.Id, [.. chains[request.Id]], request.Head).With(stored?.RecentCommands ?? []);
            if (derivation.Fault is { } fault)
                faults[request.Id] = fault;
            if (derivation.Entry is not { } entry)
                continue;
            entries.Add(new PendingEntry(entry, CancellationToken.None));
            if (stored is null || !IsSame(stored.Decision, (entry.After as Approval.Decided)?.Decision))
                wrongDecisions.Add(request.Id);
        }

        var different = await ReadModelTables.WithoutWords(dialect).CompareAsync(connection, entries, token);
        return new StateBatch(ids, different, faults, wrongDecisions)
        {
            States = requests.ConvertAll(request => new ComparedState(request.Id, request.State)),
            ErasedResults = FindErasedResults(requests.Where(request => !faults.ContainsKey(request.Id))),
        };
    }

    /// <summary>Replaces the rows that differ, and records the faults. The transaction must have locked the requests.</summary>
    public async Task WriteAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken)
    {
        await ReadModelTables.WithoutWords(dialect).WriteAsync(connection, Different, cancellationToken);
        foreach (var (id, (result, requestsChanges)) in ErasedResults)
        {
            await connection.ExecuteAsync(
                "UPDATE approval_requests SET result = @result, requests_changes = @requestsChanges WHERE id = @id",
                new { id, result, requestsChanges }, cancellationToken);
        }

        await OutdatedRequests.RemoveAsync(connection, dialect, [.. Ids], cancellationToken);
        foreach (var (id, fault) in Faults)
            await OutdatedRequests.AddFaultAsync(connection, id, fault, cancellationToken);
    }

    /// <summary>
    /// Ends the marks of the requests that did not differ, unless they were written since. It is one statement, so a slow node holds no
    /// lock that commits wait for.
    /// </summary>
    /// <returns>The number of ended marks.</returns>
    public Task<int> ConfirmUnchangedAsync(ISqlPool pool, SqlDialect dialect, CancellationToken cancellationToken)
    {
        var unchanged = $"""
            SELECT r.id FROM {dialect.Rows("@compared", "compared", "id uuid, state text")}
            JOIN approval_requests r ON r.id = compared.id AND r.state = compared.state {dialect.Lock("FOR SHARE OF r SKIP LOCKED")}
            """;
        return pool.ExecuteAsync(
            $"DELETE FROM outdated_requests WHERE approval_id {dialect.InQuery(unchanged)}",
            new { compared = RowsParameter.Of(States.ExceptBy(Suspects, state => state.Id).ToList()) }, cancellationToken);
    }

    private static List<Stored> WithinSizeLimit(IReadOnlyList<Stored> requests)
    {
        var taken = new List<Stored>();
        var bytes = 0L;
        foreach (var request in requests)
        {
            if (bytes >= MaxBytes)
                break;
            taken.Add(request);
            bytes += request.Bytes;
        }

        return taken;
    }

    private static Dictionary<Guid, ResultColumns> FindErasedResults(IEnumerable<Stored> requests)
    {
        var results = new Dictionary<Guid, ResultColumns>();
        foreach (var request in requests.Where(request => request.ErasedRequest is not null))
        {
            var approval = StateRow.TryRestore(request.Id, request.ErasedRequest!, request.State);
            if (approval is not Approval.Decided { Erased: true })
                continue;
            var correct = new ResultColumns(StateRow.ResultOf(approval), StateRow.RequestsChanges(approval));
            if (correct != request.Result)
                results[request.Id] = correct;
        }

        return results;
    }

    private static ApprovalSnapshot? TryRead(string state)
    {
        try
        {
            return JsonSerializer.Deserialize(state, DomainJson.Compact.ApprovalSnapshot);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <summary>Compares the parts of a decision that every version stores.</summary>
    private static bool IsSame(StoredDecision? stored, Decision? derived)
    {
        if (stored is null || derived is null)
            return stored is null && derived is null;
        return stored.Outcome == derived.Outcome && stored.Cause == derived.Cause && (stored.By ?? []).SequenceEqual(derived.By);
    }

    private sealed record ComparedState(Guid Id, string State);

    private sealed record ResultColumns(string? Result, bool? RequestsChanges);

    /// <param name="ErasedRequest">The JSON of the request; null unless it has the title of an erased request.</param>
    private sealed record Stored(
        Guid Id, (int Version, string Hash) Head, string State, int Bytes, string? ErasedRequest, ResultColumns Result)
    {
        public static Stored Read(DbDataReader row) => new(
            row.GetGuid(0), (row.GetInt32(1), row.GetString(2)), row.GetString(3), row.GetInt32(4), row.TextOrNull(5),
            new ResultColumns(row.TextOrNull(6), row.IsDBNull(7) ? null : true));
    }
}
