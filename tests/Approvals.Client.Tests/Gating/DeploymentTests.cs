using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Client.Workflows;
using Approvals.Testing;

namespace Approvals.Client.Tests.Gating;

/// <summary>Deployments of a service, under a policy that approves automatically. Each test has its own environment.</summary>
[Collection(WithService.Name)]
public sealed class DeploymentTests(ServiceProcess service) : IAsyncLifetime
{
    private readonly string name = Guid.NewGuid().ToString("N");

    private ApprovalsClient Client => field ??= service.ClientOf(name, "requester");

    private CreateApproval Shop => new() { Policy = name, Service = "shop" };

    public async Task InitializeAsync()
    {
        using var root = new HttpClient { BaseAddress = service.Address };
        root.DefaultRequestHeaders.Authorization = new("Bearer", ServiceProcess.TokenOf("root", "operator"));
        var autoApprove = new { path = "", op = "exists" };
        var policy = new { environment = name, approvers = new List<string> { "user:ann" }, autoApprove };
        using var saved = await root.PutAsJsonAsync("api/policies/" + name, policy);
        saved.EnsureSuccessStatusCode();
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Approval_and_receipt_have_the_deployment()
    {
        var approval = await Client.AskAsync(Shop with { Concurrency = "eu" });

        var receipt = Receipt.Verify(await Client.ReceiptAsync(approval.Id), await Client.KeySetAsync());

        approval.Title.ShouldBe($"Deploy shop to {name}");
        // The gate sends its commit only if the tests run in CI.
        approval.Deployment.ShouldBe(new Deployment("shop", name, "eu", approval.Source?.Commits[0].Id));
        receipt.Deployment.ShouldBe(approval.Deployment);
    }

    [Theory]
    [InlineData(0, ResultOutcome.Succeeded)]
    [InlineData(true, ResultOutcome.Succeeded)]
    [InlineData("3", ResultOutcome.Succeeded)]
    [InlineData(3, ResultOutcome.Failed)]
    [InlineData(false, ResultOutcome.Failed)]
    public async Task Action_that_returns_false_or_an_exit_code_has_failed(object value, ResultOutcome outcome)
    {
        var id = Guid.Empty;

        (await Client.RunAsync(Shop, ActAsync)).ShouldBe(value);

        (await Client.GetAsync(id)).Result!.Outcome.ShouldBe(outcome);

        Task<object> ActAsync(Approval started, CancellationToken token)
        {
            id = started.Id;
            return Task.FromResult(value);
        }
    }

    [Fact]
    public async Task Nested_gate_does_not_wait_for_its_parent_and_its_retry_finds_the_same_request()
    {
        var (inner, first, retry) = await Client.RunAsync(Shop, NestAsync).WaitAsync(Eventually.DefaultDeadline);

        inner.Deployment.ShouldBeNull();
        retry.ShouldBe(first);

        async Task<(Approval, Guid, Guid)> NestAsync(Approval outer, CancellationToken token) => (
            await Client.AskAsync(Shop, cancellationToken: token),
            (await Client.CreateAsync(Shop, "part", token)).Id,
            (await Client.CreateAsync(Shop, "part", token)).Id);
    }

    [Fact]
    public async Task Workflow_has_the_place_of_its_first_gate_and_sends_no_instance()
    {
        var gate = JsonElement.Parse($$"""{"policy": "{{name}}", "service": "shop"}""");
        var first = JsonElement.Parse($$"""{"policy": "{{name}}", "service": "shop", "contextFrom": {"digest": "/build/digest"} }""");
        var orchestrator = new WorkflowOrchestrator();
        orchestrator.RegisterHandler("approval", new ApprovalJobHandler(Client));
        var held = new List<Guid?>();
        orchestrator.RegisterHandler("build", (_, _) => Task.FromResult(JobResult.Success(JsonElement.Parse("""{"digest": "a"}"""))));
        orchestrator.RegisterHandler("step", async (_, token) =>
        {
            held.Add((await Client.GetAsync((await Client.CreateAsync(Shop, "newer", token)).Id, token)).Running);
            return JobResult.Success();
        });
        Job[] jobs =
        [
            new("build", "build", []), new("first", "approval", ["build"], first), new("canary", "step", ["first"]),
            new("second", "approval", ["canary"], gate), new("rollout", "step", ["second"]),
        ];

        var result = await orchestrator.ExecuteAsync(new Workflow(name, jobs)).WaitAsync(Eventually.DefaultDeadline);

        var opening = await Client.GetAsync(ApprovalOutput.Of(result.Jobs["first"]).ApprovalId);
        var later = await Client.GetAsync(ApprovalOutput.Of(result.Jobs["second"]).ApprovalId);
        (opening.Concurrency, opening.Deployment?.Service).ShouldBe((null, "shop"));
        (later.Title, later.Deployment).ShouldBe(("Continue the deployment of shop", null));
        held.ShouldBe([opening.Id, opening.Id]);
        (await Client.StartAsync((await Client.CreateAsync(Shop, "newer")).Id)).CollectedAt.ShouldNotBeNull();
    }
}
