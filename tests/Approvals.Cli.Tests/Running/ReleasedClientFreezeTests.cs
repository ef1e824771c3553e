using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Clients before 0.5.0 know nothing about freezes. Each CLI uses the .NET client of its release.</summary>
[Trait("Tier", "Soak")]
public sealed class ReleasedClientFreezeTests(RealService service) : IClassFixture<RealService>, IAsyncLifetime, IDisposable
{
    private readonly RunScripts scripts = new(service);
    private readonly List<Shell> jobs = [];

    private readonly HttpClient operatorApi = new()
    {
        BaseAddress = new Uri(service.Url + "/api/"),
        DefaultRequestHeaders = { Authorization = new("Bearer", Tokens.Create("olga", ["operator"], [])) },
    };

    public static TheoryData<string> Versions => ["0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0"];

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => LiftAsync();

    public void Dispose()
    {
        jobs.ForEach(job => job.Dispose());
        scripts.Dispose();
        operatorApi.Dispose();
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Clients_wait_during_a_freeze_and_run_once_after_it(string version)
    {
        var commands = await ReleasedClients.PrepareAsync(scripts, version);
        await FreezeAsync();
        jobs.AddRange(commands.Select(command => scripts.Start(command)));
        var ids = await Task.WhenAll(jobs.Select(Approver.IdInAsync));
        foreach (var id in ids)
        {
            await scripts.Ann.ApproveAsync(id);
            ((bool?)(await scripts.Ann.GetAsync(id))["hold"]?["ready"]).ShouldBe(true);
        }

        // This wait also gives the jobs time to react to the votes.
        var waited = await scripts.RunAsync($"{ReleasedClients.FolderOf(version)}/cli/approvals wait {ids[0]} --wait-for 2s");
        waited.Exit.ShouldBe(13, waited.Error);
        jobs.Select(job => job.Output).ShouldAllBe(output => output.Length == 0);

        await LiftAsync();

        foreach (var run in await Task.WhenAll(jobs.Select(job => job.EndAsync())))
            (run.Exit, run.Output).ShouldBe((0, "deployed\n"), run.Error);
    }

    [Theory]
    [MemberData(nameof(Versions))]
    public async Task Earlier_approval_passes_the_wait_only_after_the_freeze(string version)
    {
        var cli = $"{ReleasedClients.FolderOf(version)}/cli/approvals";
        var request = $"{cli} request --title Deploy --approver group:ops --idempotency-key deploy-{version} --wait";
        var (_, id) = await scripts.ApproveAfterAsync(request, "true");
        var wait = $"{cli} wait {id} --wait-for 2s >&2 && echo deployed";

        await FreezeAsync();
        (await scripts.RunAsync(wait)).Output.ShouldBeEmpty();
        (await scripts.RunAsync($"{request} --wait-for 2s")).Exit.ShouldBe(13);

        await LiftAsync();
        (await scripts.RunAsync(wait)).Output.ShouldBe("deployed\n");
    }

    [Theory]
    [InlineData("0.4.0")]
    [InlineData("0.5.0")]
    public async Task Retry_under_a_used_approval_does_not_start_during_a_freeze(string version)
    {
        var cli = $"{ReleasedClients.FolderOf(version)}/cli/approvals";
        var request = $"{cli} request --title Deploy --approver group:ops --idempotency-key used-{version} --wait";
        var (_, id) = await scripts.ApproveAfterAsync(request, "true");
        var use = $"curl -fsS -X POST -H \"Authorization: Bearer $APPROVALS_TOKEN\" $APPROVALS_URL/api/approvals/{id}/collect";
        (await scripts.RunAsync(use)).Exit.ShouldBe(0);
        string[] retries =
        [
            $"{cli} wait {id} --wait-for 2s >&2 && echo deployed",
            $"{request} --wait-for 2s >&2 && echo deployed",
            $"PYTHONPATH='{ReleasedClients.FolderOf(version)}/python' "
                + $"python3 -c 'from approvals import gate; gate.check(\"{id}\")' && echo deployed",
        ];

        await FreezeAsync();
        foreach (var retry in retries)
            (await scripts.RunAsync($"timeout 10 bash -c {Quoted(retry)}")).Output.ShouldBeEmpty(retry);

        await LiftAsync();
        foreach (var retry in retries)
            (await scripts.RunAsync(retry)).Output.ShouldBe("deployed\n", retry);

        static string Quoted(string command) => $"'{command.Replace("'", "'\\''", StringComparison.Ordinal)}'";
    }

    private async Task FreezeAsync()
    {
        using var body = new StringContent("""{"reason":"Incident"}""", null, "application/json");
        using var answer = await operatorApi.PostAsync("freezes", body);
        answer.EnsureSuccessStatusCode();
    }

    private async Task LiftAsync()
    {
        var freezes = await operatorApi.GetFromJsonAsync<JsonNode>("freezes");
        foreach (var freeze in freezes!["items"]!.AsArray())
        {
            using var answer = await operatorApi.DeleteAsync($"freezes/{freeze!["id"]}");
            answer.EnsureSuccessStatusCode();
        }
    }
}
