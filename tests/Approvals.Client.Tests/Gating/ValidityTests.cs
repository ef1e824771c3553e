using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;

namespace Approvals.Client.Tests.Gating;

/// <summary>Approvals that count for a time, are replaced by newer ones, or are exchanged for a token.</summary>
public sealed class ValidityTests : IAsyncLifetime
{
    private static readonly DateTimeOffset Past = DateTimeOffset.UnixEpoch;
    private static readonly JsonElement Ask = JsonElement.Parse("""{"title":"Deploy?","approvers":["user:ann"],"validForMs":60000}""");

    private readonly string journalFile = Path.Combine(Path.GetTempPath(), Guid.NewGuid() + ".journal");
    private readonly List<string> ran = [];
    private FakeService service = null!;

    public async Task InitializeAsync() => service = await FakeService.StartAsync();

    public async Task DisposeAsync()
    {
        File.Delete(journalFile);
        await service.DisposeAsync();
    }

    [Fact]
    public async Task Kept_key_of_an_approval_that_has_expired_asks_anew_once()
    {
        var client = service.Client();
        var request = new CreateApproval { Title = "Deploy", ValidForMs = 60_000 };
        var first = await client.CreateAsync(request, "build-4711");
        service.ApproveUntil(first.Id, Past);
        var second = await client.CreateAsync(request, "build-4711");
        second.Status.ShouldBe(ApprovalStatus.Pending);
        (await client.CreateAsync(request, "build-4711")).Id.ShouldBe(second.Id);
        service.Created.ShouldBe(2);
        service.Requests.Select(sent => sent.Key).ShouldBe(["build-4711", "build-4711", "build-4711+", "build-4711", "build-4711+"]);
    }

    [Fact]
    public async Task Key_that_cannot_grow_is_refused_as_expired()
    {
        var client = service.Client();
        var key = new string('k', 255);
        service.ApproveUntil((await client.CreateAsync(new CreateApproval { Title = "Deploy" }, key)).Id, Past);
        (await Should.ThrowAsync<ApprovalsException>(() => client.CreateAsync(new CreateApproval { Title = "Deploy" }, key))).Code.ShouldBe(ErrorCodes.Expired);
    }

    [Fact]
    public async Task Job_after_an_approval_that_has_expired_waits_for_another_one()
    {
        var running = Orchestrator().ExecuteAsync(Pipeline());
        var first = await service.PolledApprovalAsync();
        service.ApproveUntil(first, Past);
        var second = await service.PolledApprovalAsync(but: first);
        ran.ShouldBeEmpty();
        service.Decide(second, "approved");
        var result = await running;
        result.Succeeded.ShouldBeTrue();
        ApprovalOutput.Of(result.Jobs["gate"]).ApprovalId.ShouldBe(second);
        ran.ShouldBe(["deploy", "announce"], ignoreOrder: true);
        service.Created.ShouldBe(2, "both jobs after the approval wait for the same one");
    }

    [Fact]
    public async Task Nobody_is_asked_again_for_a_job_that_cannot_start_anyway()
    {
        var orchestrator = Orchestrator();
        orchestrator.RegisterHandler("expire", async (_, _) =>
        {
            service.ApproveUntil(await service.PolledApprovalAsync(), Past);
            return JobResult.Failure("No.");
        });
        Job[] jobs = [new("gate", "approval", [], Ask), new("tests", "expire", ["gate"]), new("deploy", "note", ["gate", "tests"])];
        var running = orchestrator.ExecuteAsync(new Workflow("w", jobs));
        service.Decide(await service.PolledApprovalAsync(), "approved");
        (await running).Jobs["deploy"].Reason!.ShouldContain("'tests'");
        service.Created.ShouldBe(1);
    }

    [Fact]
    public async Task Job_is_skipped_when_the_expired_approval_is_not_given_again()
    {
        var running = Orchestrator().ExecuteAsync(Pipeline());
        var first = await service.PolledApprovalAsync();
        service.ApproveUntil(first, Past);
        service.Decide(await service.PolledApprovalAsync(but: first), "rejected", "Too late.");
        var result = await running;
        result.Jobs["gate"].Reason!.ShouldContain("Too late.");
        result.Jobs["deploy"].Status.ShouldBe(JobStatus.Skipped);
        ran.ShouldBeEmpty();
    }

    [Fact]
    public async Task Run_that_goes_on_after_its_approval_has_expired_asks_anew_only_for_jobs_that_have_not_run()
    {
        using var crash = new CancellationTokenSource();
        var interrupted = Orchestrator(crash).ExecuteAsync(Pipeline(), cancellationToken: crash.Token);
        var first = await service.PolledApprovalAsync();
        // It counts while this process runs, and not any more in the next one.
        service.Decide(first, "approved");
        await Should.ThrowAsync<OperationCanceledException>(() => interrupted);
        service.ApproveUntil(first, Past);

        var resumed = Orchestrator().ExecuteAsync(Pipeline());
        service.Decide(await service.PolledApprovalAsync(but: first), "approved");
        (await resumed).Succeeded.ShouldBeTrue();
        service.Created.ShouldBe(2);
        (await Orchestrator().ExecuteAsync(Pipeline())).Succeeded.ShouldBeTrue();
        service.Created.ShouldBe(2, "no job needs the approval any more");
    }

    [Fact]
    public async Task Wait_that_finds_the_approval_expired_asks_anew_in_a_workflow_and_says_so_elsewhere()
    {
        var client = service.Client();
        var approved = await client.CreateAsync(new CreateApproval { Title = "Deploy" });
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(410, "expired"));
        (await Should.ThrowAsync<ApprovalsException>(() => client.WaitForDecisionAsync(approved.Id))).Code.ShouldBe(ErrorCodes.Expired);

        service.Requests.Clear();
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.None);
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(410, "expired", before: false));
        var running = Orchestrator().ExecuteAsync(Pipeline());
        var first = await service.PolledApprovalAsync();
        service.ApproveUntil(first, Past);
        service.Decide(await service.PolledApprovalAsync(but: first), "approved");
        (await running).Succeeded.ShouldBeTrue();
    }

    [Fact]
    public async Task Run_that_was_replaced_is_told_by_which()
    {
        var newer = Guid.CreateVersion7();
        var running = Orchestrator().ExecuteAsync(Pipeline());
        service.Decide(await service.PolledApprovalAsync(), "cancelled", supersededBy: newer);
        var job = (await running).Jobs["gate"];
        job.Reason.ShouldBe($"The request was cancelled (superseded): superseded by approval {newer}.");
        ApprovalOutput.Of(job).SupersededBy.ShouldBe(newer);
    }

    [Fact]
    public async Task Approval_is_exchanged_for_a_token_for_the_approved_facts_alone()
    {
        var client = service.Client();
        var id = (await client.CreateAsync(new CreateApproval { Title = "Deploy" })).Id;
        service.FixedAnswers[$"/api/approvals/{id}/redeem"] = JsonNode.Parse("""{"token":"eyJ.secret.x","expiresAt":"2026-01-31T09:35:00.000Z"}""")!;
        var token = await client.RedeemAsync(id, "vault");
        token.ShouldBe(new ApprovalToken("eyJ.secret.x", new DateTimeOffset(2026, 1, 31, 9, 35, 0, TimeSpan.Zero)));
        token.ToString().ShouldNotContain("secret");
        await client.RedeemAsync(id, "vault", JsonElement.Parse("{}"));
        service.Requests.TakeLast(2).Select(sent => sent.Body).ShouldBe([
            """{"audience":"vault"}""", """{"audience":"vault","contextHash":"sha256:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a"}"""]);
    }

    private static Workflow Pipeline() => new("pipeline", [new Job("gate", "approval", [], Ask), new Job("deploy", "note", ["gate"]), new Job("announce", "note", ["gate"])]);

    /// <param name="crash">Cancelled by the first job after the approval.</param>
    private WorkflowOrchestrator Orchestrator(CancellationTokenSource? crash = null)
    {
        var orchestrator = new WorkflowOrchestrator(new WorkflowOptions { JournalFile = journalFile, Progress = null });
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(service.Client()));
        orchestrator.RegisterHandler("note", async (run, cancellationToken) =>
        {
            if (crash is not null)
                await crash.CancelAsync();
            cancellationToken.ThrowIfCancellationRequested();
            lock (ran)
                ran.Add(run.Job.Id);
            return JobResult.Success();
        });
        return orchestrator;
    }
}
