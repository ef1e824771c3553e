using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Several processes of <c>approvals run</c> in one concurrency group, against the real server.</summary>
[Trait("Tier", "System")]
[Trait("Gate", "CI")]
public sealed class RunOrderTests(RealService service) : IClassFixture<RealService>, IAsyncLifetime, IDisposable
{
    private static readonly string[] Approvers = ["group:ops"];

    private readonly string policy = Guid.NewGuid().ToString("N");
    private readonly RunScripts scripts = new(service);
    private readonly List<Shell> jobs = [];

    private readonly HttpClient root = new()
    {
        BaseAddress = new Uri(service.Url + "/api/"),
        DefaultRequestHeaders = { Authorization = new("Bearer", Tokens.Create("root", ["operator"], [])) },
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
