using System.Diagnostics;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;
using Approvals.Bench.Measuring;
using Approvals.Bench.Processes;

namespace Approvals.Bench.Scenarios;

/// <summary>A SCIM sync while votes continue. Every write of the sync invalidates the cached permissions of all users.</summary>
internal static class DirectoryScenario
{
    private const int Groups = 200;
    private const int GroupsPerUser = 4;
    private const int SyncConnections = 2;
    private const int VoteConnections = 16;

    public static async Task<bool> RunAsync(BenchOptions options, Report report, CancellationToken cancellationToken)
    {
        var token = Convert.ToHexString(RandomNumberGenerator.GetBytes(32));
        await using var environment = await BenchEnvironment.StartAsync(
            options, cancellationToken, new Dictionary<string, string>(StringComparer.Ordinal) { ["Auth__Scim__Token"] = token });
        using var directory = new HttpClient { BaseAddress = new Uri($"http://{environment.Host.Address}/scim/v2/") };
        directory.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
        using var load = new Load(environment, VoteConnections, pause: TimeSpan.FromMilliseconds(100));
        await load.RunAsync(TimeSpan.FromSeconds(options.Warmup), cancellationToken);
        var before = await load.RunAsync(TimeSpan.FromSeconds(options.Seconds), cancellationToken);

        // The users who vote are among those that the directory provisions.
        var names = environment.Users.Approvers.Select(user => user.Principal["user:".Length..])
            .Concat(Enumerable.Range(0, int.MaxValue).Select(number => $"employee{number}@example.com")).Take(options.Count ?? 5_000).ToArray();
        var sync = SyncAsync(directory, names, cancellationToken);
        var phases = new List<Phase>();
        while (!sync.IsCompleted)
            phases.Add(await load.RunAsync(TimeSpan.FromSeconds(1), cancellationToken));

        var during = Recorder.Sum(phases.Select(phase => phase.Recorder));
        before.Recorder.Print(report, "before: ");
        during.Print(report, "during: ");
        report.Figure("users", names.Length);
        report.Figure("duration of the sync", (await sync).TotalSeconds, "s");
        report.Figure("vote p99, during ÷ before", during.Of(ApprovalLoop.Vote).Percentile(.99) / before.Recorder.Of(ApprovalLoop.Vote).Percentile(.99));
        return before.Recorder.Errors.Count == 0 && during.Errors.Count == 0;
    }

    private static async Task<TimeSpan> SyncAsync(HttpClient directory, string[] names, CancellationToken cancellationToken)
    {
        var startedAt = Stopwatch.GetTimestamp();
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = SyncConnections, CancellationToken = cancellationToken };
        var ids = new string[names.Length];
        await Parallel.ForAsync(0, names.Length, parallel, async (at, token) =>
        {
            ids[at] = await CreateAsync(directory, "Users", new { userName = names[at], externalId = Guid.NewGuid(), emails = new[] { new { value = names[at] } } }, token);
            if (at % 1_000 == 999)
                Report.Progress($"{at + 1} of {names.Length} users provisioned");
        });
        await Parallel.ForAsync(0, Groups, parallel, async (group, token) =>
        {
            var members = ids.Where((_, at) => at % (Groups / GroupsPerUser) == group % (Groups / GroupsPerUser)).Select(id => new { value = id });
            await CreateAsync(directory, "Groups", new { displayName = $"team-{group}", members }, token);
        });
        return Stopwatch.GetElapsedTime(startedAt);
    }

    private static async Task<string> CreateAsync(HttpClient directory, string resource, object body, CancellationToken cancellationToken)
    {
        using var response = await directory.PostAsJsonAsync(new Uri(resource, UriKind.Relative), body, cancellationToken);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>(cancellationToken)).GetProperty("id").GetString()!;
    }
}
