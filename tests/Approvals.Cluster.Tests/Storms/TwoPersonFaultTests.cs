using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.Nemeses;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Npgsql;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Storms;

/// <summary>
/// Causes the storm's faults while clients use two-person administration. It has its own cluster, because the storm's clients override
/// requests and change policies without approval.
/// </summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class TwoPersonFaultTests(ITestOutputHelper output)
{
    private const int Clients = 4;

    private const string Keys = $"""
        SELECT k.name, r.id FROM api_keys k
        LEFT JOIN admin_log l ON l.type = 'key.created' AND l.subject = 'service:' || k.name
        LEFT JOIN approval_requests r ON r.id = l.approval_id AND r.status = 'approved'
        WHERE k.name LIKE '{AdminClient.NamePrefix}%'
        """;

    private const string Groups = """
        SELECT substr(g.name, length('group:') + 1), r.id FROM local_groups g
        LEFT JOIN admin_log l ON l.type = 'group.created' AND l.subject = g.name
        LEFT JOIN approval_requests r ON r.id = l.approval_id AND r.status = 'approved'
        """;

    /// <summary>The faults of a run without a time limit. With <see cref="Storm.Minutes"/>, all faults of the storm are caused.</summary>
    private static readonly Nemesis[] Faults = [NodeFaults.Kill, DatabaseFaults.Crash, NetworkFaults.Reset, NodeFaults.Pause(5)];

    [Fact]
    public async Task Faults_never_apply_an_approval_twice_or_a_change_without_one()
    {
        var seed = Rounds.Seed();
        output.WriteLine($"seed {seed}");
        await using var cluster = await TestCluster.StartAsync(
            3, namespaces: true, ("Approvals__Admin__Approvers", "user:" + AdminClient.Approver.Name),
            ("RateLimits__PermitsPerMinute", "0"));
        using var recorder = new Recorder(cluster.HistoryFile);
        using var stop = new CancellationTokenSource();
        var recording = new RecordingClient(recorder, cluster.ChooseEndpoint, Random.Shared);
        var clients = Task.WhenAll(Enumerable.Range(0, Clients).Select(number => new AdminClient(number, recording).RunAsync(stop.Token)));
        var onPages = new PageProposer(recording, () => cluster.ChooseEndpoint().Client).RunAsync(stop.Token);
        var tally = new FaultTally();
        try
        {
            await (Storm.Minutes is null
                ? new FaultRounds(cluster, recorder, tally, new Random(seed)).RunAsync(Faults, CancellationToken.None)
                : Storm.RunAsync(cluster, recorder, tally, seed));
        }
        finally
        {
            await stop.CancelAsync();
            await Task.WhenAll(clients, onPages);
        }

        var proposals = (await clients).SelectMany(own => own).ToList();
        var keys = await ReadAsync(cluster.Database, Keys);
        output.WriteLine(string.Join('\n', tally.Lines()));
        output.WriteLine($"{proposals.Count} proposals, {keys.Count} applied, {recorder.Count(End.Unknown)} calls without a response");
        proposals.SelectMany(proposal => Breaches(proposal, [.. keys[proposal.Name]])).ShouldBeEmpty();
        keys.ShouldNotBeEmpty();
        await CheckGroupsAsync(cluster.Database, await onPages);
        recorder.Count(End.Unknown).ShouldBeGreaterThan(0, "faults that nobody noticed prove nothing");
        // This throws unless the command exits with 0.
        output.WriteLine(Shell.Run(
            "env", "Database__Provider=postgres", "Database__ConnectionString=" + cluster.Database,
            "dotnet", TestedPrograms.Server, "audit", "verify"));
    }

    /// <param name="keys">For each key with the proposal's name, the approved request that its log entry names.</param>
    private static IEnumerable<string> Breaches(Proposal proposal, List<Guid?> keys)
    {
        var name = proposal.Name;
        if (proposal.Call is { End: not End.Unknown, Code: not "approval-required" })
            yield return $"{name}: the first call returned {proposal.Call.Status}";
        if (proposal.Repeats.Append(proposal.Vote).Any(operation => operation?.Status == 500))
            yield return $"{name}: a call returned 500";
        if (keys.Count > 1)
            yield return $"{name}: applied {keys.Count} times";
        if (keys.Exists(approval => proposal.Vote is null || approval != proposal.Call.Approval))
            yield return $"{name}: applied or logged without its approval";
        if (proposal.Repeats.Count(repeat => repeat.End == End.Ok) > keys.Count)
            yield return $"{name}: more repeats were acknowledged than keys exist";
        if (keys.Count == 0 && proposal.Vote?.End == End.Ok && proposal.Repeats.All(repeat => repeat.End != End.Unknown))
            yield return $"{name}: approved, but every repeat was refused";
    }

    private async Task CheckGroupsAsync(string database, List<(string Name, Guid Id, Operation? Vote)> proposals)
    {
        var approved = proposals.FindAll(proposal => proposal.Vote?.End == End.Ok);
        var groups = await ReadAsync(database, Groups);
        await Eventually.Async(
            async () => (groups = await ReadAsync(database, Groups)) is var read && approved.TrueForAll(one => read.Contains(one.Name)),
            because: "an approved change was not applied");
        output.WriteLine($"{proposals.Count} proposals on pages, {groups.Count} applied by the server");
        approved.ShouldNotBeEmpty();
        foreach (var group in groups)
        {
            var proposal = proposals.Find(one => one.Name == group.Key);
            proposal.Vote.ShouldNotBeNull($"{group.Key} was applied without a vote");
            group.ShouldHaveSingleItem(group.Key).ShouldBe(proposal.Id);
        }
    }

    /// <summary>For each name, the approved requests that its entries in the log name.</summary>
    private static async Task<ILookup<string, Guid?>> ReadAsync(string database, string query)
    {
        await using var connection = new NpgsqlConnection(database + ";Pooling=false");
        await connection.OpenAsync();
#pragma warning disable CA2100 // The queries are constants.
        await using var command = new NpgsqlCommand(query, connection);
#pragma warning restore CA2100
        await using var reader = await command.ExecuteReaderAsync();
        var rows = new List<(string Name, Guid? Approval)>();
        while (await reader.ReadAsync())
            rows.Add((reader.GetString(0), reader[1] as Guid?));
        return rows.ToLookup(row => row.Name, row => row.Approval, StringComparer.Ordinal);
    }
}
