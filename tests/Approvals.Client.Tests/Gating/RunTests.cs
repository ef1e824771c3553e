using System.Threading.Channels;
using Approvals.Client.Contracts;
using Approvals.Client.Gating;
using Approvals.Client.Tests.Support;
using Approvals.Testing;

namespace Approvals.Client.Tests.Gating;

/// <summary><c>RunAsync</c> against the real server.</summary>
[Collection(WithService.Name)]
public sealed class RunTests(ServiceProcess service) : PolicyTests(service)
{
    private readonly Channel<Guid> asked = Channel.CreateUnbounded<Guid>();
    private readonly TaskCompletionSource entered = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource released = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private ApprovalsClient Client => field ??= Requester(onAsked: (request, _) => asked.Writer.TryWrite(request.Id));

    private CreateApproval Ordered => Request with { Concurrency = "production" };

    [Fact]
    public async Task Approved_action_returns_its_value_and_is_reported()
    {
        var run = Client.RunAsync(Request, (approval, _) => Task.FromResult(approval.Id));
        var id = await ApproveNextAsync();

        (await run).ShouldBe(id);
        var approval = await Client.GetAsync(id);
        (approval.Result?.Outcome, approval.Attempts).ShouldBe((ResultOutcome.Succeeded, 1));
    }

    [Fact]
    public async Task Rejected_action_does_not_run()
    {
        var run = Client.RunAsync(Request, HoldAsync);
        await Ann.RejectAsync(await NextAsync(), new RejectBody("Not today."));

        (await Should.ThrowAsync<ApprovalsException>(run)).Code.ShouldBe(ErrorCodes.NotApproved);
        entered.Task.IsCompleted.ShouldBeFalse();
    }

    [Fact]
    public async Task Exception_is_thrown_again_and_reported_without_its_message()
    {
        var run = Client.RunAsync(Request, (_, _) => throw new IOException("password=secret"));
        var id = await ApproveNextAsync();

        await Should.ThrowAsync<IOException>(run);
        (await ResultOfAsync(id)).ShouldBe("Failed: The action threw IOException.");
    }

    [Fact]
    public async Task Cancelled_action_is_reported_only_after_it_has_stopped()
    {
        using var stop = new CancellationTokenSource();
        var run = Client.RunAsync(Ordered, HoldAsync, cancellationToken: stop.Token);
        var id = await ApproveNextAsync();
        await entered.Task;

        await stop.CancelAsync();
        var next = Client.RunAsync(Ordered, (_, _) => Task.CompletedTask);
        await ApproveNextAsync();
        await WaitsForAsync(id);
        (await ResultOfAsync(id)).ShouldBeNull();
        released.SetResult();

        await Should.ThrowAsync<OperationCanceledException>(run);
        (await ResultOfAsync(id)).ShouldBe("Failed: The action was cancelled.");
        await next.WaitAsync(Eventually.DefaultDeadline);
    }

    [Theory]
    [InlineData(null, ApprovalStatus.Cancelled)]
    [InlineData("deploy", ApprovalStatus.Pending)]
    public async Task Cancelled_wait_withdraws_a_request_that_cannot_be_resumed(string? resumeKey, ApprovalStatus status)
    {
        using var stop = new CancellationTokenSource();
        var run = Client.RunAsync(Request, HoldAsync, resumeKey, stop.Token);
        var id = await NextAsync();

        await stop.CancelAsync();

        await Should.ThrowAsync<OperationCanceledException>(run);
        var approval = await Client.GetAsync(id);
        (approval.Status, approval.IsWithdrawn).ShouldBe((status, resumeKey is null));
    }

    [Fact]
    public async Task Cancellation_during_the_start_frees_the_group_without_running_the_action()
    {
        using var stop = new CancellationTokenSource();
        using var http = new HttpClient(new StartObserver(stop.Cancel)) { BaseAddress = Address };
        var client = new ApprovalsClient(http, new()
        {
            ApiKey = ServiceProcess.TokenOf(Name, "requester"),
            OnWait = null,
            OnAsked = (request, _) => asked.Writer.TryWrite(request.Id),
        });
        var run = client.RunAsync(Ordered, HoldAsync, cancellationToken: stop.Token);
        var id = await ApproveNextAsync();

        await Should.ThrowAsync<OperationCanceledException>(run);
        entered.Task.IsCompleted.ShouldBeFalse();
        (await ResultOfAsync(id)).ShouldBe("Failed: The action did not run. The run was interrupted.");
    }

    [Fact]
    public async Task Nested_run_in_the_same_group_runs_before_a_newer_run_that_waits()
    {
        var order = new List<string>();
        var outer = Client.RunAsync(Ordered, async (approval, cancellationToken) =>
        {
            await HoldAsync(approval, cancellationToken);
            await Client.RunAsync(Ordered, Record("inner"), cancellationToken: cancellationToken);
            order.Add("outer");
        });
        var id = await ApproveNextAsync();
        await entered.Task;
        var newer = Client.RunAsync(Ordered, Record("newer"));
        await ApproveNextAsync();
        await WaitsForAsync(id);

        released.SetResult();
        await ApproveNextAsync();

        await Task.WhenAll(outer, newer).WaitAsync(Eventually.DefaultDeadline);
        order.ShouldBe(["inner", "outer", "newer"]);

        Func<Approval, CancellationToken, Task> Record(string name) => (_, _) =>
        {
            order.Add(name);
            return Task.CompletedTask;
        };
    }

    [Fact]
    public async Task Replayed_key_stops_after_a_newer_run_and_names_it()
    {
        var first = (await Ann.ApproveAsync((await Client.CreateAsync(Ordered, "v1")).Id)).Id;
        var newer = Client.RunAsync(Ordered, (_, _) => Task.CompletedTask);
        var second = await ApproveNextAsync();
        await newer;

        await Should.ThrowAsync<ApprovalsException>(() => Client.CreateAsync(Ordered, "v1"));
        foreach (var replay in new[] { Client.EnsureApprovedAsync(first), Client.StartAsync(first) })
        {
            var refusal = await Should.ThrowAsync<ApprovalsException>(replay);
            refusal.Code.ShouldBe(ErrorCodes.Superseded);
            refusal.Message.ShouldContain($"{second}");
        }
    }

    [Fact]
    public async Task Start_without_a_claim_is_repeatable_until_a_newer_request_starts()
    {
        var first = (await Ann.ApproveAsync((await Client.CreateAsync(Ordered)).Id)).Id;
        await StartAsync(first);
        (await StartAsync(first)).CollectedAt.ShouldBeNull();
        var second = (await Ann.ApproveAsync((await Client.CreateAsync(Ordered)).Id)).Id;
        await StartAsync(second);

        var refusal = await Should.ThrowAsync<ApprovalsException>(StartAsync(first));
        refusal.Message.ShouldContain($"{second}");
        refusal.Message.ShouldEndWith("set concurrency on the last one only.");

        Task<Approval> StartAsync(Guid id) => StartCall.SendWithoutClaimAsync(Client.GateServer.Once, id, default);
    }

    [Fact]
    public void Inherited_approvals_come_first_and_only_32_are_sent()
    {
        var ids = Enumerable.Range(0, 33).Select(_ => Guid.NewGuid()).ToArray();
        EnclosingApprovals.Enter(ids[31]);
        EnclosingApprovals.Enter(ids[32]);

        var value = EnclosingApprovals.Value(name => name == "APPROVALS_ID" ? $"{ids[30]}" : $"no ID,{string.Join(", ", ids[..30])}");

        value.ShouldBe(string.Join(',', ids[..32]));
    }

    private async Task HoldAsync(Approval approval, CancellationToken cancellationToken)
    {
        entered.SetResult();
        await released.Task;
        cancellationToken.ThrowIfCancellationRequested();
    }

    private Task<Guid> NextAsync() => asked.Reader.ReadAsync().AsTask().WaitAsync(Eventually.DefaultDeadline);

    private async Task<Guid> ApproveNextAsync() => (await Ann.ApproveAsync(await NextAsync())).Id;

    private Task WaitsForAsync(Guid running) =>
        Eventually.Async(() => Lines.Any(line => line.Contains($"--running {running}", StringComparison.Ordinal)));

    private async Task<string?> ResultOfAsync(Guid id) =>
        (await Client.GetAsync(id)).Result is { } result ? $"{result.Outcome}: {result.Message}" : null;

    private sealed class StartObserver(Action onStarted) : DelegatingHandler(new SocketsHttpHandler())
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            if (request.RequestUri!.AbsolutePath.EndsWith("/start", StringComparison.Ordinal))
                onStarted();
            cancellationToken.ThrowIfCancellationRequested();
            return response;
        }
    }
}
