using System.Text.Json;
using Approvals.Cluster.Tests.Support;
using Approvals.Domain.Audit;

namespace Approvals.Cluster.Tests.History;

/// <summary>The result of a check of audit trails: each trail must be consistent, and must match the state of its approval.</summary>
/// <param name="Count">The number of checked approvals.</param>
internal sealed record AuditTrails(int Count, int Events, IReadOnlyList<string> Breaches)
{
    private static readonly Person Auditor = Person.Of("auditor@example.com", "auditor");

    public static async Task<AuditTrails> OfEverythingAsync(HttpClient node)
    {
        var breaches = new List<string>();
        var (count, events) = (0, 0);
        foreach (var list in new[] { "pending?sort=created&", "history?" })
        {
            string? cursor = null;
            do
            {
                var page = await Auditor.GetAsync(node, $"/api/approvals/{list}limit=200{(cursor is null ? "" : "&cursor=" + cursor)}");
                foreach (var listed in page.Body!.Value.GetProperty("items").EnumerateArray())
                {
                    var (state, rows) = await ReadAsync(node, listed);
                    (count, events) = (count + 1, events + rows.Count);
                    breaches.AddRange(Faults(state, rows));
                }

                cursor = page.Body.Value.GetProperty("nextCursor").GetString();
            }
            while (cursor is not null);
        }

        return new AuditTrails(count, events, breaches);
    }

    /// <summary>A deadline may pass between the reads of a state and of its journal. Then both are read again, twice at most.</summary>
    private static async Task<(JsonElement State, IReadOnlyList<JournalRow> Rows)> ReadAsync(HttpClient node, JsonElement state)
    {
        var id = state.GetProperty("id").GetString()!;
        var rows = await RowsAsync(node, id);
        for (var again = 0; again < 2 && rows.Count != state.GetProperty("version").GetInt32(); again++)
        {
            state = (await Auditor.GetAsync(node, $"/api/approvals/{id}")).Body!.Value;
            rows = await RowsAsync(node, id);
        }

        return (state, rows);
    }

    public static async Task<IReadOnlyList<JournalRow>> RowsAsync(HttpClient node, string id) =>
        [.. (await Auditor.GetAsync(node, $"/api/approvals/{id}/audit")).Body!.Value.GetProperty("items").EnumerateArray().Select(RowOf)];

    /// <summary>The errors in a journal, and the differences between the journal and the state.</summary>
    public static IEnumerable<string> Faults(JsonElement state, IReadOnlyList<JournalRow> rows)
    {
        var id = state.GetProperty("id").GetString();
        var decided = rows.Count(row => row.Type == "decided");
        if (ChainVerifier.Fault(rows) is { } fault)
            yield return $"{id}: {fault}";
        if (rows.Count != state.GetProperty("version").GetInt32())
            yield return $"{id} is at version {state.GetProperty("version")} with {rows.Count} journal rows";
        if (decided > 1)
            yield return $"{id} was decided {decided} times";
        if (decided == 0 != (state.GetProperty("status").GetString() == "pending"))
            yield return $"{id} is {state.GetProperty("status")} with {decided} decisions in its journal";
    }

    private static JournalRow RowOf(JsonElement item) => new()
    {
        Version = item.GetProperty("version").GetInt32(),
        Type = item.GetProperty("type").GetString()!,
        At = item.GetProperty("at").GetDateTimeOffset(),
        Payload = item.GetProperty("payload").GetString(),
        Record = item.GetProperty("record").GetString()!,
        PrevHash = item.GetProperty("prevHash").GetString()!,
        Hash = item.GetProperty("hash").GetString()!,
        IdempotencyKey = null,
    };
}
