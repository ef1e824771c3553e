using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>A workflow run that a released CLI begins and this CLI resumes. It has its own folder and workflow ID.</summary>
internal sealed partial class ReleasedWorkflowRun(RealService service) : IDisposable
{
    private const string Line = "workflow run w.yaml --journal run.jsonl";

    /// <summary>Each job pauses until the test writes to its pipe.</summary>
    private const string JobScript = """
        echo "$APPROVALS_JOB_ID" >> ran
        echo working
        read -r line < "$APPROVALS_JOB_ID.pipe"
        [ ! -e "$APPROVALS_JOB_ID.broken" ]
        """;

    private static readonly string[] Gates = ["staging", "production"];

    private readonly RunScripts scripts = new(service);
    private readonly string workflowId = $"release-{Guid.NewGuid()}";

    private string Workflow => $$"""
        id: {{workflowId}}
        jobs:
          - id: build
            type: sh
            config: { run: 'sh job.sh && echo 4711 > shop.txt && echo digest=4711 > "$APPROVALS_JOB_OUTPUT"' }
          - id: staging
            type: approval
            dependencies: [build]
            config: { title: staging, approvers: ["group:ops"], contextFrom: { digest: /build/digest } }
          - { id: stage, type: sh, dependencies: [staging], config: { run: sh job.sh shop.txt } }
          - { id: production, type: approval, dependencies: [stage], config: { title: production, approvers: ["group:ops"] } }
          - id: migrate
            type: sh
            dependencies: [production]
            config: { run: sh job.sh }
            safeToRepeat: true
          - { id: deploy, type: sh, dependencies: [migrate], config: { run: sh job.sh shop.txt } }
        """;

    /// <summary>
    /// Runs the released CLI, and resumes it after <c>deploy</c> has failed. It is killed at the first pause after the last wanted record,
    /// so that the server knows little more than it would after a crash at that record.
    /// </summary>
    /// <returns>The records that remain in the journal.</returns>
    public async Task<string[]> WriteJournalAsync(string cli, int records)
    {
        scripts.Folder.Write("w.yaml", Workflow);
        scripts.Folder.Write("job.sh", JobScript);
        await ShellAsync("mkfifo build.pipe stage.pipe migrate.pipe deploy.pipe; touch deploy.broken");

        var run = await RunAsync(cli, HasEnoughAsync);
        File.Delete(scripts.Folder.PathOf("deploy.broken"));
        if (!await HasEnoughAsync())
        {
            run.Exit.ShouldBe(1, run.Error);
            run = await RunAsync(cli, HasEnoughAsync);
        }

        if (!await HasEnoughAsync())
            run.Exit.ShouldBe(0, run.Error);
        string[] kept = [.. (await File.ReadAllLinesAsync(scripts.Folder.PathOf("run.jsonl"))).Take(records)];
        await File.WriteAllLinesAsync(scripts.Folder.PathOf("run.jsonl"), kept);
        return kept;

        // This process cannot open the journal while the CLI has locked it.
        async Task<bool> HasEnoughAsync() => int.Parse(await ShellAsync("wc -l < run.jsonl"), CultureInfo.InvariantCulture) >= records;
    }

    /// <returns>What this CLI did, without the values that differ in each run.</returns>
    public async Task<string> ResumeAsync()
    {
        var earlier = (await ListAsync("pending")).Concat(await ListAsync("history")).Select(IdOf).ToList();
        var ran = scripts.Folder.Write("ran", "");

        var run = await RunAsync("approvals", () => Task.FromResult(false));

        var pending = await ListAsync("pending");
        var created = pending.Concat(await ListAsync("history")).ExceptBy(earlier, IdOf).ToList();
        var progress = run.Error.Replace(service.Url, "URL", StringComparison.Ordinal);
        progress = progress.Replace(scripts.Folder.Root, "FOLDER", StringComparison.Ordinal);
        progress = Deadlines().Replace(progress, " until TIME:");
        progress = Ids().Replace(progress, id => NameOf(id.Value));
        // Two approvals that are requested again at once report that in either order, so each job's lines are kept together.
        var lines = progress.Split('\n').GroupBy(line => line.Split(':')[0], StringComparer.Ordinal).SelectMany(job => job);
        return $"""
            Exit code: {run.Exit}
            Jobs that ran: [{string.Join(", ", await File.ReadAllLinesAsync(ran))}]
            New requests: {CountByGate(created)}
            Left pending: {CountByGate(pending)}
            Order of votes and commands: [{string.Join(", ", Pauses().Matches(run.Error).Select(pause => pause.Groups["job"].Value))}]
            {string.Join('\n', lines)}
            """;

        string NameOf(string id)
        {
            if (earlier.Contains(id))
                return "EARLIER";
            return created.Exists(request => IdOf(request) == id) ? "NEW" : "ID";
        }
    }

    public void Dispose() => scripts.Dispose();

    private static string IdOf(JsonNode request) => (string)request["id"]!;

    private static string CountByGate(List<JsonNode> requests) =>
        string.Join(", ", Gates.Select(gate => $"{gate} {requests.Count(request => (string)request["title"]! == gate)}"));

    /// <summary>Approves each request and lets each job finish, until the CLI exits or is to be killed.</summary>
    private async Task<Run> RunAsync(string cli, Func<Task<bool>> shouldKill)
    {
        using var shell = scripts.Start($"exec setsid {cli} {Line}");
        var end = shell.EndAsync();
        for (var handled = 0; ; handled++)
        {
            await Eventually.Async(() => end.IsCompleted || Pauses().Count(shell.Error) > handled);
            if (end.IsCompleted)
                return await end;
            if (await shouldKill())
            {
                await shell.SendToGroupAsync("KILL");
                return await end;
            }

            var pause = Pauses().Matches(shell.Error)[handled].Groups;
            if (pause["request"].Success)
                await scripts.Ann.ApproveAsync(pause["request"].Value);
            else
                await ShellAsync($"echo > {pause["job"].Value}.pipe");
        }
    }

    private async Task<List<JsonNode>> ListAsync(string list)
    {
        var page = await scripts.Ann.GetAsync($"{list}?workflowId={workflowId}");
        return [.. page["items"]!.AsArray().OfType<JsonNode>()];
    }

    private async Task<string> ShellAsync(string script)
    {
        var run = await scripts.RunAsync(script);
        run.Exit.ShouldBe(0, run.Error);
        return run.Output;
    }

    [GeneratedRegex(
        @"(?<job>\w+): running: (working|.*[Ww]aiting for group:.*/approvals/(?<request>[0-9a-f-]{36}))",
        RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Pauses();

    [GeneratedRegex(" until [0-9: -]+Z:", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Deadlines();

    [GeneratedRegex("[0-9a-f]{8}-[0-9a-f-]{27}", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Ids();
}
