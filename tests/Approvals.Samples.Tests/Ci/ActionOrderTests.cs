using System.Text.Json;
using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Ci;

/// <summary>Runs of the GitHub action in one concurrency group.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "CI")]
public sealed class ActionOrderTests(LiveService service) : IAsyncLifetime
{
    private readonly string group = Guid.NewGuid().ToString("N");
    private readonly List<Sample> runs = [];

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var run in runs)
            await run.DisposeAsync();
    }

    [Fact]
    public async Task Action_reports_no_result_so_a_newer_job_does_not_wait()
    {
        for (var job = 1; job <= 2; job++)
        {
            var (action, id) = await ApprovedAsync(await StartActionAsync(("job.check_run_id", $"{job}"), ("inputs.concurrency", group)));
            (await action.ExitAsync()).ShouldBe(0, action.Output);
            (await service.GetAsync(id)).GetProperty("result").ValueKind.ShouldBe(JsonValueKind.Null);
        }
    }

    [Fact]
    public async Task Jobs_of_a_matrix_have_their_own_requests_without_a_check_run_ID()
    {
        var first = await StartActionAsync(("job.check_run_id", ""), ("strategy.job-index", "0"));
        var second = await StartActionAsync(("job.check_run_id", ""), ("strategy.job-index", "1"));
        (await second.AskedAsync()).ShouldNotBe(await first.AskedAsync());
    }

    [Fact]
    public async Task Jobs_of_the_documented_matrix_do_not_replace_each_other()
    {
        var page = await File.ReadAllTextAsync(Path.Combine(LiveService.Root, "samples/github-actions/README.md"));
        var documented = page.Split("## Deploy a matrix")[1].Split("concurrency: ")[1].Split('\n')[0];
        var jobs = new List<(Sample Job, string Id)>();
        foreach (var region in (string[])["eu", "us"])
        {
            var concurrency = group + documented.Replace("${{ matrix.region }}", region, StringComparison.Ordinal);
            var index = ("strategy.job-index", $"{jobs.Count}");
            var job = await StartActionAsync(("job.check_run_id", ""), index, ("inputs.concurrency", concurrency));
            jobs.Add((job, (await job.AskedAsync())[0]));
        }

        foreach (var (job, id) in jobs.AsEnumerable().Reverse())
        {
            await service.DecideAsync(id);
            (await job.ExitAsync()).ShouldBe(0, job.Output);
        }
    }

    private async Task<Sample> StartActionAsync(params (string Name, string Value)[] expressions)
    {
        (string, string)[] common =
            [("github.run_id", group), ("inputs.url", service.Url), ("inputs.token", LiveService.ApiKey), ("inputs.title", "Deploy")];
        var action = await CiStep.GitHubActionAsync(service, [.. common, .. expressions]);
        runs.Add(action);
        return action;
    }

    private async Task<(Sample Run, string Id)> ApprovedAsync(Sample run)
    {
        var id = (await run.AskedAsync())[0];
        await service.DecideAsync(id);
        return (run, id);
    }
}
