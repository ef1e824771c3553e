using System.Collections.Concurrent;
using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;
using Approvals.Testing;

namespace Approvals.Client.Tests.Workflows;

/// <summary>The first job of each run collects the approval and starts a freeze.</summary>
[Collection(WithService.Name)]
public sealed class WorkflowFreezeTests(ServiceProcess service) : IDisposable, IProgress<JobProgress>
{
    private readonly string name = Guid.NewGuid().ToString("N");
    private readonly string journal = Path.GetTempFileName();
    private readonly ConcurrentQueue<string> lines = new();
    private readonly ConcurrentQueue<string> started = new();
    private readonly HttpClient root = new() { BaseAddress = service.Address };
    private string files = "as approved";

    public void Dispose()
    {
        root.Dispose();
        File.Delete(journal);
    }

    void IProgress<JobProgress>.Report(JobProgress value) => lines.Enqueue(value.Message ?? "");

    [Theory]
    [InlineData(false, "exempt")]
    [InlineData(true, "exempt")]
    [InlineData(false, "revoke")]
    public async Task Later_job_or_retry_waits_under_the_same_approval(bool isRetry, string action)
    {
        var (running, id) = await RunUntilHeldAsync(isRetry);

        await SendAsync(HttpMethod.Post, $"api/approvals/{id}/{action}", """{"reason":"Hotfix"}""");

        (await running).Jobs["second"].Status.ShouldBe(action == "exempt" ? JobStatus.Succeeded : JobStatus.Skipped);
    }

    [Fact]
    public async Task File_that_changes_while_a_later_job_waits_needs_a_new_approval()
    {
        var (running, id) = await RunUntilHeldAsync(isRetry: false);

        files = "edited during the freeze";
        await SendAsync(HttpMethod.Post, $"api/approvals/{id}/exempt", """{"reason":"Hotfix"}""");
        await service.ClientOf("ann", "approver").RejectAsync(await FindPendingAsync(), new("The script has changed."));

        (await running).Succeeded.ShouldBeFalse();
        started.ShouldBe(["first"]);
    }

    private async Task<Guid> FindPendingAsync()
    {
        var ann = service.ClientOf("ann", "approver");
        await Eventually.Async(async () => await ann.PendingAsync(new() { WorkflowId = name }).AnyAsync());
        return (await ann.PendingAsync(new() { WorkflowId = name }).SingleAsync()).Id;
    }

    private async Task<(Task<WorkflowResult> Running, Guid Id)> RunUntilHeldAsync(bool isRetry)
    {
        root.DefaultRequestHeaders.Authorization = new("Bearer", ServiceProcess.TokenOf("root", "operator"));
        await SendAsync(HttpMethod.Put, $"api/policies/{name}", $$"""{"requesters":["user:{{name}}"],"approvers":["user:ann"]}""");
        var running = RunAsync(fails: isRetry);
        var id = await FindPendingAsync();
        await service.ClientOf("ann", "approver").ApproveAsync(id);
        if (isRetry)
        {
            (await running).Succeeded.ShouldBeFalse();
            running = RunAsync(fails: false);
        }

        var held = $"approval {id}: The request has its approvals. On hold for a freeze: Incident";
        await Eventually.Async(() => Task.FromResult(lines.Contains(held, StringComparer.Ordinal)));
        started.ShouldBe(["first"]);
        return (running, id);
    }

    private Task<WorkflowResult> RunAsync(bool fails)
    {
        var gate = new Job("gate", "approval", [], JsonElement.Parse($$"""{"title":"Deploy","policy":"{{name}}"}"""));
        var workflow = new Workflow(name, [gate, new Job("first", "step", ["gate"]), new Job("second", "step", ["first"])]);
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { JournalFile = journal, Progress = this });
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(service.ClientOf(name, "requester")));
        orchestrator.RegisterHandler("step", new Step(this, fails));
        return orchestrator.ExecuteAsync(workflow, "7").WaitAsync(Eventually.DefaultDeadline);
    }

    private async Task SendAsync(HttpMethod method, string path, string json)
    {
        using var request = new HttpRequestMessage(method, path) { Content = JsonContent.Create(JsonElement.Parse(json)) };
        using var response = await root.SendAsync(request);
        response.IsSuccessStatusCode.ShouldBeTrue(await response.Content.ReadAsStringAsync());
    }

    private sealed class Step(WorkflowFreezeTests test, bool fails) : IJobHandler, IFileJobHandler
    {
        public string? Describe(Job job) => "./deploy.sh";

        public JobPins? Pin(CoveredJobs jobs, CancellationToken cancellationToken) =>
            new(null, new(StringComparer.Ordinal) { ["data"] = test.files });

        public IEnumerable<string> FindChanges(
            CoveredJobs jobs, IReadOnlyDictionary<string, string> pinned, CancellationToken cancellationToken) =>
            pinned["data"] == test.files ? [] : ["data"];

        public IEnumerable<string> ScriptsOf(Job job) => [];

        public async Task<JobResult> RunAsync(JobRun run, CancellationToken cancellationToken)
        {
            if (test.started.IsEmpty)
                await test.SendAsync(HttpMethod.Post, "api/freezes", $$"""{"reason":"Incident","policies":["{{test.name}}"]}""");
            test.started.Enqueue(run.Job.Id);
            if (!fails)
                test.files = "changed by a job";
            return fails ? JobResult.Failure("The deployment failed.") : JobResult.Success();
        }
    }
}
