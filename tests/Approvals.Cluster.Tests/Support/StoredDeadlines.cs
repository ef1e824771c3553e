using Approvals.Cluster.Tests.History;
using Approvals.Testing;
using Npgsql;

namespace Approvals.Cluster.Tests.Support;

/// <summary>Observes timeouts in the database. A request to a node could wake the approval, and thus fire a timer that the node had missed.</summary>
internal static class StoredDeadlines
{
    /// <summary>Waits until all these approvals have timed out, and returns the lateness of each. Fails if any timed out early.</summary>
    /// <param name="created">The responses to the create requests.</param>
    public static async Task<IReadOnlyList<TimeSpan>> LatenessAsync(string database, IReadOnlyList<Reply> created)
    {
        var deadlines = created.ToDictionary(reply => Guid.Parse(reply.Text("id")), reply => reply.Body!.Value.GetProperty("deadline").GetDateTimeOffset());
        var lateness = new List<TimeSpan>();
        await using var source = NpgsqlDataSource.Create(database);
        await using var command = source.CreateCommand(
            "SELECT r.id, l.at FROM approval_requests r JOIN approval_audit_log l ON l.approval_id = r.id AND l.type = 'decided' WHERE r.id = ANY($1) AND r.cause = 'timeout'");
        command.Parameters.Add(new() { Value = deadlines.Keys.ToArray() });
        await Eventually.Async(
            async () =>
            {
                lateness.Clear();
                await using var rows = await command.ExecuteReaderAsync();
                while (await rows.ReadAsync())
                    lateness.Add(await rows.GetFieldValueAsync<DateTimeOffset>(1) - deadlines[rows.GetGuid(0)]);
                return lateness.Count == deadlines.Count;
            },
            DeadlineBounds.Generous.Late,
            "a deadline was missed");
        lateness.ShouldAllBe(late => late >= TimeSpan.Zero, "a deadline fired early");
        return lateness;
    }
}
