using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Several processes of <c>approvals run</c> in one concurrency group, against the real server.</summary>
[Trait("Tier", "CI")]
public sealed class RunOrderTests(RealService service) : IClassFixture<RealService>, IAsyncLifetime, IDisposable
{
    private static readonly string[] Approvers = ["group:ops"];

    private readonly string policy = Guid.NewGuid().ToString("N");
    private readonly RunScripts scripts = new(service);
    private readonly List<Shell> jobs = [];

    private readonly HttpClient root = new()
    {
        BaseAddress = new Uri(service.Url + "/api/"),
        DefaultRequestHeaders = { Authorization = new("Bearer", Tokens.Create("root", ["operator", "requester"], [])) },
    };

    private string[] Deployed => File.ReadAllLines(scripts.Folder.PathOf("deployed.log"));

    public async Task InitializeAsync()
    {
        using var saved = await root.PutAsJsonAsync("policies/" + policy, new { approvers = Approvers, shareConcurrency = true });
        saved.EnsureSuccessStatusCode();
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose()
    {
        jobs.ForEach(job => job.Dispose());
        scripts.Dispose();
        root.Dispose();
    }

    [Fact]
    public async Task Hotfix_of_a_person_stays_deployed_after_five_jobs_that_a_freeze_held()
    {
        var freeze = await PostAsync("freezes", new { reason = "Incident", policies = new[] { policy } });
        var builds = new List<Shell>();
        foreach (var build in Enumerable.Range(1, 5))
            builds.Add((await ApprovedAsync($"ci{build}", $"echo v{build} >>deployed.log")).Job);
        var (hotfix, id) = await ApprovedAsync("dana", "echo hotfix >>deployed.log");
        await PostAsync($"approvals/{id}/exempt", new { reason = "The fix" });
        (await hotfix.EndAsync()).Exit.ShouldBe(0);

        (await root.DeleteAsync($"freezes/{freeze["id"]}")).EnsureSuccessStatusCode();

        foreach (var run in await Task.WhenAll(builds.Select(build => build.EndAsync())))
        {
            run.Exit.ShouldBe(14, run.Error);
            run.Error.ShouldContain($"has started: {id}");
        }

        Deployed.ShouldBe(["hotfix"]);
    }

    [Fact]
    public async Task Next_job_waits_for_a_slow_one_and_its_log_says_how_to_release_a_killed_one()
    {
        (await scripts.RunAsync("mkfifo finish")).Exit.ShouldBe(0);
        var (slow, _) = await ApprovedAsync("ci", "echo running >&2; cat finish; echo v1 >>deployed.log");
        await slow.SaysAsync("running\n");
        var (killed, _) = await ApprovedAsync("ci", "echo v2 >>deployed.log; echo running >&2; cat finish");
        await killed.SaysAsync("Waiting for the result of request");
        (await scripts.RunAsync(": >finish")).Exit.ShouldBe(0);
        await killed.SaysAsync("running\n");
        await killed.SendToGroupAsync("KILL");
        var (next, _) = await ApprovedAsync("ci", "echo v3 >>deployed.log");
        await next.SaysAsync("approvals release");

        var advice = next.Error[next.Error.IndexOf("approvals release", StringComparison.Ordinal)..].Split('\n')[0];
        var release = await scripts.RunAsync(advice);

        release.Exit.ShouldBe(0, release.Error);
        (await next.EndAsync()).Exit.ShouldBe(0);
        Deployed.ShouldBe(["v1", "v2", "v3"]);
    }

    [Fact]
    public async Task Killed_run_is_released_by_its_own_ID_before_any_request_waits()
    {
        var (killed, id) = await ApprovedAsync("ci", "mkfifo finish; echo running >&2; cat finish");
        await killed.SaysAsync("running\n");
        await killed.SendToGroupAsync("KILL");

        var release = await scripts.RunAsync($"approvals release {id} --reason 'The runner was lost.'");

        release.Exit.ShouldBe(0, release.Error);
        release.Error.ShouldContain($"Request {id} no longer holds the group.");
        var (next, _) = await ApprovedAsync("ci", "echo v2 >>deployed.log");
        (await next.EndAsync()).Exit.ShouldBe(0);
    }

    [Fact]
    public async Task Nested_runs_neither_wait_for_the_outer_one_nor_replace_a_newer_one()
    {
        var gate = $"approvals run --policy {policy} --concurrency production --";
        // The run in between has no concurrency value, so only the inherited IDs connect the innermost run with the outermost.
        var nested = $"{gate} approvals run --policy {policy} -- {gate} sh -c \"echo inner >>deployed.log\"";
        (await scripts.RunAsync("mkfifo finish")).Exit.ShouldBe(0);
        var (outer, outerId) = await ApprovedAsync("ci", $"echo running >&2; cat finish; {nested}; echo outer >>deployed.log");
        await outer.SaysAsync("running\n");
        var newer = Start($"{gate} sh -c 'echo v2 >>deployed.log'");
        var pending = await Approver.IdInAsync(newer);

        (await scripts.RunAsync(": >finish")).Exit.ShouldBe(0);
        List<string> asked = [outerId];
        while (asked.Count < 4)
        {
            asked.Add(await Approver.NextIdInAsync(outer, [.. asked]));
            if (asked.Count < 4)
                await scripts.Ann.ApproveAsync(asked[^1]);
        }

        await scripts.Ann.ApproveAsync(pending);
        await newer.SaysAsync("Waiting for the result of request");
        await scripts.Ann.ApproveAsync(asked[^1]);

        (await outer.EndAsync()).Exit.ShouldBe(0, outer.Error);
        (await newer.EndAsync()).Exit.ShouldBe(0, newer.Error);
        Deployed.ShouldBe(["inner", "outer", "v2"]);
    }

    [Fact]
    public async Task Waiting_request_replays_until_a_newer_one_starts_and_then_it_and_wait_name_that_one()
    {
        var first = await PassAsync("v1");
        (await scripts.RunAsync(Request("v1"))).Exit.ShouldBe(0);
        (await scripts.RunAsync($"approvals wait {first}")).Exit.ShouldBe(0);
        (await scripts.RunAsync($"approvals show {first}")).Output.ShouldMatch("Started +yes, and it can start again\n");

        var second = await PassAsync("v2");

        foreach (var command in (string[])[Request("v1"), $"approvals wait {first}"])
        {
            var late = await scripts.RunAsync(command);
            late.Exit.ShouldBe(14, late.Error);
            late.Error.ShouldContain($"has started: {second}");
        }

        var revoked = await scripts.RunAsync($"approvals revoke {second} --reason Mistake");
        revoked.Error.ShouldContain("The action had already started.");
        revoked.Output.ShouldMatch("Started +yes, before the revocation\n");

        async Task<string> PassAsync(string version)
        {
            var request = Start(Request(version));
            var id = await Approver.IdInAsync(request);
            await scripts.Ann.ApproveAsync(id);
            (await request.EndAsync()).Exit.ShouldBe(0, request.Error);
            return id;
        }
    }

    [Fact]
    public async Task Waiting_request_waits_for_a_running_command_and_exits_with_13_at_its_time_limit()
    {
        var (running, _) = await ApprovedAsync("ci", "mkfifo finish; echo running >&2; cat finish");
        await running.SaysAsync("running\n");
        var request = Start(Request("v2"));
        await scripts.Ann.ApproveAsync(await Approver.IdInAsync(request));
        await request.SaysAsync("Waiting for the result of request");

        (await scripts.RunAsync($"{Request("v2")} --wait-for 0s")).Exit.ShouldBe(13);
        (await scripts.RunAsync(": >finish")).Exit.ShouldBe(0);

        (await request.EndAsync()).Exit.ShouldBe(0, request.Error);
    }

    [Fact]
    public async Task Only_the_wait_of_the_requester_records_the_order()
    {
        var first = await AskAsync("v1");
        var second = await AskAsync("v2");
        var observer = ("APPROVALS_TOKEN", Tokens.Create("root", ["operator"], []));
        using var observing = scripts.Start($"approvals wait {second}", observer);
        (await observing.EndAsync()).Exit.ShouldBe(0, observing.Error);
        (await scripts.RunAsync($"approvals wait {first}")).Exit.ShouldBe(0);

        (await scripts.RunAsync($"approvals wait {second}")).Exit.ShouldBe(0);

        var late = await scripts.RunAsync($"approvals wait {first}");
        late.Exit.ShouldBe(14, late.Error);
        late.Error.ShouldContain($"has started: {second}");

        async Task<string> AskAsync(string version)
        {
            var asked = await scripts.RunAsync($"approvals request --title {version} --policy {policy} --concurrency production -o json");
            var id = (string)JsonNode.Parse(asked.Output)!["id"]!;
            await scripts.Ann.ApproveAsync(id);
            return id;
        }
    }

    [Fact]
    public async Task Earlier_failure_is_not_shown_as_the_result_of_a_running_attempt()
    {
        var id = (string)(await PostAsync("approvals", new { title = "Retried", policy }))["id"]!;
        await scripts.Ann.ApproveAsync(id);
        await PostAsync($"approvals/{id}/result", new { outcome = "failed" });
        await PostAsync($"approvals/{id}/start", new { reportsResult = true });

        using var show = scripts.Start($"approvals show {id}", ("APPROVALS_TOKEN", Tokens.Create("root", ["operator"], [])));

        (await show.EndAsync()).Output.ShouldMatch("Result +none yet for attempt 2; an earlier attempt failed\n");
    }

    private string Request(string version) =>
        $"approvals request --title {version} --policy {policy} --concurrency production --idempotency-key {policy}-{version} --wait";

    private Shell Start(string script)
    {
        var job = scripts.Start(script);
        jobs.Add(job);
        return job;
    }

    private async Task<(Shell Job, string Id)> ApprovedAsync(string requester, string command)
    {
        var job = scripts.Start(
            $"exec setsid approvals run --policy {policy} --concurrency production -- sh -c '{command}'",
            ("APPROVALS_TOKEN", Tokens.Create(requester, ["requester"], [])));
        jobs.Add(job);
        var id = await Approver.IdInAsync(job);
        await scripts.Ann.ApproveAsync(id);
        return (job, id);
    }

    private async Task<JsonNode> PostAsync(string path, object body)
    {
        using var response = await root.PostAsJsonAsync(path, body);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>())!;
    }
}
