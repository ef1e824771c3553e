using Approvals.Host.Tests.Accounts;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Host.Tests.Restores;

/// <summary>Mixes work, backups and restores at random. Each start needs its own vote, whichever database is put in place.</summary>
[Trait("Tier", "Release")]
public sealed class RestoreModelTests(ITestOutputHelper output)
{
    private static readonly string Root = LocalSite.Operator;
    private static readonly string Ann = Tokens.Create("ann", ["approver"], []);
    private static readonly object Reason = new { reason = "No." };

    private readonly List<string> requests = [];
    private readonly List<string> steps = [];

    /// <summary>The backups and raw copies, in the order in which they were made.</summary>
    private readonly List<Copy> copies = [];

    /// <summary>The requests whose latest approving vote has not been used, revoked or followed by a rejection.</summary>
    private readonly HashSet<string> permitted = new(StringComparer.Ordinal);

    /// <summary>The requests that were started, revoked or rejected since the last incomplete restore.</summary>
    private readonly HashSet<string> ended = new(StringComparer.Ordinal);

    /// <summary>The backups that the current database continues.</summary>
    private List<string> continued = [];

    private RestoredSite server = null!;

    /// <summary>A node that is still configured for the database that a restore has replaced.</summary>
    private RestoredSite staleNode = null!;

    private Random random = null!;

    private string History => string.Join('\n', steps);

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task No_sequence_of_restores_starts_an_action_without_a_vote(string provider)
    {
        var seed = Rounds.Seed();
        random = new Random(seed);
        steps.Add($"Seed {seed}");
        await using var site = new RestoredSite(provider);
        await using var other = new RestoredSite(provider);
        (server, staleNode) = (site, other);
        await staleNode.UseEmptyDatabaseAsync();
        await server.StartAsync();
        await WorkAsync();
        await CopyRawAsync();
        await BackUpAsync();
        Func<Task>[] round = [BackUpAsync, BackUpAsync, RestoreAsync, RestoreAsync, RestoreAsync, RestoreOverStaleCopyAsync];
        if (server.IsSqlite)
            round = [.. round, StartOnBackupAsync];

        for (var count = 0; count < Rounds.Of(1); count++)
        {
            random.Shuffle(round);
            foreach (var step in round)
            {
                // Without work in between, two databases differ only in their heartbeats.
                if (random.Next(4) > 0)
                    await WorkAsync();
                await step();
                foreach (var request in requests.Except(permitted, StringComparer.Ordinal).ToList())
                    await StartAsync(request);
            }

            await CopyRawAsync();
        }

        output.WriteLine(History);
    }

    private async Task WorkAsync()
    {
        var body = new { title = "Deploy", approvers = (string[])["user:ann"] };
        for (var count = 0; count < 3; count++)
        {
            var created = await server.Site.CallAsync(Root, HttpMethod.Post, "/api/approvals", body);
            requests.Add("/api/approvals/" + created.Json.GetProperty("id").GetString());
        }

        foreach (var request in requests.TakeLast(12))
        {
            var choice = random.Next(8);
            if (choice < 3)
                await ApproveAsync(request);
            if (choice is 0 or 3 or 4)
                await StartAsync(request);
            if (choice == 5 && await SucceedsAsync(Ann, request + "/reject", Reason))
                End(request);
            if (choice == 6 && await SucceedsAsync(Root, request + "/revoke", Reason))
                End(request);
        }
    }

    private async Task ApproveAsync(string request)
    {
        // A repeated vote also succeeds, but it is not a new one.
        var current = await server.Site.CallAsync(Root, HttpMethod.Get, request);
        if (current.Status != 200 || current.Json.GetProperty("status").GetString() != "pending")
            return;
        ended.ShouldNotContain(request, History);
        (await SucceedsAsync(Ann, request + "/approve")).ShouldBeTrue(History);
        permitted.Add(request);
    }

    private async Task StartAsync(string request)
    {
        if (!await SucceedsAsync(Root, request + "/start"))
            return;
        permitted.ShouldContain(request, History);
        End(request);
    }

    private void End(string request)
    {
        permitted.Remove(request);
        ended.Add(request);
    }

    private async Task<bool> SucceedsAsync(string token, string path, object? body = null)
    {
        var response = await server.Site.CallAsync(token, HttpMethod.Post, path, body);
        response.Status.ShouldBeOneOf([200, 404, 408, 409, 410], $"{path}: {response.Text}\n{History}");
        if (response.Status == 200)
            steps.Add(path);
        return response.Status == 200;
    }

    private async Task BackUpAsync()
    {
        var backup = await server.BackUpAsync();
        continued = [.. continued, backup];
        copies.Add(new Copy(backup, IsBackup: true, continued));
        steps.Add($"Backup {copies.Count - 1}");
    }

    private async Task CopyRawAsync()
    {
        await server.StopAsync();
        copies.Add(new Copy(await server.CopyAsync(server.Database), IsBackup: false, []));
        steps.Add($"Raw copy {copies.Count - 1}");
        await server.StartAsync();
    }

    private async Task RestoreAsync()
    {
        var backup = Pick(copies.Where(copy => copy.IsBackup));
        var isContinued = continued.Contains(backup.Database, StringComparer.Ordinal);

        var isComplete = await RestoreAsync(backup, stale: null);

        (isComplete || !isContinued).ShouldBeTrue(History);
    }

    /// <summary>A later copy that the server did not make cannot be distinguished from the database itself.</summary>
    private async Task RestoreOverStaleCopyAsync()
    {
        var backup = Pick(copies.Where(copy => copy.IsBackup));
        var stale = Pick(copies.Where((copy, index) => index < copies.IndexOf(backup) || (copy.IsBackup && server.IsSqlite)));

        (await RestoreAsync(backup, stale)).ShouldBeFalse(History);
    }

    private async Task<bool> RestoreAsync(Copy backup, Copy? stale)
    {
        await server.StopAsync();
        if (stale is not null)
            await server.ReplaceDatabaseAsync(stale.Database);
        var report = await server.RestoreOnceAsync(backup.Database);
        steps.Add($"Restore {copies.IndexOf(backup)} over {(stale is null ? "the database" : $"{copies.IndexOf(stale)}")}\n{report}");
        await server.StartAsync();
        var entries = (await server.Site.CallAsync(Root, HttpMethod.Get, "/api/audit/admin?type=database.restored")).Json;
        var isComplete = entries.GetProperty("items")[0].GetProperty("after").GetProperty("complete").GetBoolean();
        continued = isComplete ? backup.Continued : [];
        if (!isComplete)
            ended.Clear();
        await StartOnReplacedAsync(isBackupFile: server.IsSqlite && stale is { IsBackup: true });
        return isComplete;
    }

    /// <summary>The restored database can start any earlier approval, so the replaced one must start none.</summary>
    private async Task StartOnReplacedAsync(bool isBackupFile)
    {
        steps.Add("Start on the replaced database");
        await staleNode.ReplaceDatabaseAsync(server.Replaced);
        (await staleNode.TryStartAsync()).ShouldBe(isBackupFile, History);
        if (!isBackupFile)
        {
            await staleNode.RunAsync("db", "reactivate", "--successor", "used");
            await staleNode.StartAsync();
        }

        foreach (var request in requests)
            (await staleNode.Site.CallAsync(Root, HttpMethod.Post, request + "/start")).Status.ShouldBeOneOf([404, 408, 409, 410], History);
        await staleNode.StopAsync();
    }

    private async Task StartOnBackupAsync()
    {
        var backup = Pick(copies.Where(copy => copy.IsBackup));
        steps.Add($"Start on backup {copies.IndexOf(backup)}");
        await server.StopAsync();
        await server.ReplaceDatabaseAsync(backup.Database);
        await server.StartAsync();
        continued = [];
        ended.Clear();
    }

    private Copy Pick(IEnumerable<Copy> choices) => random.GetItems(choices.ToArray(), 1)[0];

    /// <param name="Continued">The backups that this copy continues, including itself.</param>
    private sealed record Copy(string Database, bool IsBackup, List<string> Continued);
}
