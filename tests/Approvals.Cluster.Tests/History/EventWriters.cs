using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Npgsql;

namespace Approvals.Cluster.Tests.History;

/// <summary>
/// Records which events the previous release wrote. Its nodes set a PostgreSQL session variable, which an extra column of the journal
/// copies. Every other event counts as written by this build.
/// </summary>
internal static class EventWriters
{
    private const string Variable = "test.is_previous_release";

    /// <summary>The environment variable for a node that runs this server.</summary>
    public static (string Key, string Value) SettingOf(string assembly) =>
        ("PGOPTIONS", $"-c {Variable}={assembly == ReleasedServer.Previous}");

    public static async Task StartRecordingAsync(TestCluster cluster)
    {
        await using var database = NpgsqlDataSource.Create(cluster.Database);
        await using var command = database.CreateCommand(
            $"ALTER TABLE approval_audit_log ADD is_previous_release boolean DEFAULT current_setting('{Variable}', true)::boolean");
        await command.ExecuteNonQueryAsync();
    }

    /// <summary>Reads the content of the database, and marks the events that the previous release wrote.</summary>
    public static async Task<Content> ReadContentAsync(TestCluster cluster)
    {
        var content = await cluster.ReadContentAsync();
        var marked = await ReadMarkedAsync(cluster);
        return content with { Approvals = [.. content.Approvals.Select(Mark)] };

        StoredApproval Mark(StoredApproval stored) => stored with
        {
            Journal = [.. stored.Journal.Select(row => row with { IsFromPreviousRelease = marked.Contains((stored.Id, row.Version)) })],
        };
    }

    private static async Task<HashSet<(Guid Approval, int Version)>> ReadMarkedAsync(TestCluster cluster)
    {
        await using var database = NpgsqlDataSource.Create(cluster.Database);
        await using var command = database.CreateCommand("SELECT approval_id, version FROM approval_audit_log WHERE is_previous_release");
        await using var rows = await command.ExecuteReaderAsync();
        var marked = new HashSet<(Guid, int)>();
        while (await rows.ReadAsync())
            marked.Add((rows.GetGuid(0), rows.GetInt32(1)));
        return marked;
    }
}
