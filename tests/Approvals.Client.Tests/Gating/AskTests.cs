using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Testing;

namespace Approvals.Client.Tests.Gating;

/// <summary>One approval is used once, against the real server.</summary>
[Collection(WithService.Name)]
public sealed class AskTests(ServiceProcess service)
{
    private readonly ApprovalsClient requester = service.ClientOf("ci", "requester");
    private readonly ApprovalsClient ann = service.ClientOf("ann", "approver");
    private readonly string key = Guid.NewGuid().ToString("N");

    private CreateApproval Request => new() { Title = $"Deploy {key}", Approvers = ["user:ann"] };

    [Fact]
    public async Task Two_calls_with_the_same_key_need_two_approvals()
    {
        Task<Approval>[] calls = [requester.AskAsync(Request, key), requester.AskAsync(Request, key)];
        var first = await PendingAsync();
        await ann.ApproveAsync(first);
        (await await Task.WhenAny(calls)).Id.ShouldBe(first);

        var second = await PendingAsync();
        await ann.ApproveAsync(second);

        var approvals = await Task.WhenAll(calls);
        approvals.Select(approval => approval.Id).ShouldBe([first, second], ignoreOrder: true);
        approvals.ShouldAllBe(approval => approval.CollectedAt != null);
    }

    [Fact]
    public async Task Call_without_a_key_collects_its_approval()
    {
        var call = requester.AskAsync(Request);
        await ann.ApproveAsync(await PendingAsync());

        var approval = await call;

        (await Should.ThrowAsync<ApprovalsException>(() => requester.CollectAsync(approval.Id))).Code.ShouldBe(ErrorCodes.AlreadyCollected);
        await Should.ThrowAsync<OperationCanceledException>(() => requester.StartAsync(approval.Id, null, new(canceled: true)));
        (await requester.StartAsync(approval.Id)).CollectedAt.ShouldBe(approval.CollectedAt);
        (await Should.ThrowAsync<ApprovalsException>(() => requester.StartAsync(approval.Id))).Code.ShouldBe(ErrorCodes.AlreadyCollected);
    }

    [Fact]
    public async Task Restart_after_a_rejection_does_not_ask_again()
    {
        var rejected = await requester.CreateUntilCollectedAsync(Request, key, default);
        await ann.RejectAsync(rejected.Id, new RejectBody("No."));

        for (var start = 0; start < 2; start++)
        {
            var refusal = await Should.ThrowAsync<ApprovalsException>(() => requester.AskAsync(Request, key));
            refusal.Code.ShouldBe(ErrorCodes.NotApproved);
            refusal.Problem!.Approval!.Id.ShouldBe(rejected.Id);
        }
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("timeout", false)]
    public async Task Restart_after_a_timeout_asks_again_outside_a_concurrency_group(string? concurrency, bool asksAgain)
    {
        var request = Request with { TimeoutMs = 1000, Concurrency = concurrency };

        var first = await Should.ThrowAsync<ApprovalsException>(() => requester.AskAsync(request, key));
        var second = await Should.ThrowAsync<ApprovalsException>(() => requester.AskAsync(request, key));

        (second.Problem!.Approval!.Id != first.Problem!.Approval!.Id).ShouldBe(asksAgain);
    }

    [Fact]
    public async Task Restart_after_an_expiry_asks_again()
    {
        var request = Request with { ValidForMs = 1 };
        var expired = await requester.CreateUntilCollectedAsync(request, key, default);
        await ann.ApproveAsync(expired.Id);
        await Eventually.Async(async () => (await requester.GetAsync(expired.Id)).EffectiveStatus == EffectiveStatus.Expired);

        var call = requester.AskAsync(request, key);
        await ann.RejectAsync(await PendingAsync(), new RejectBody("Too late."));

        (await Should.ThrowAsync<ApprovalsException>(call)).Message.ShouldEndWith("Too late.");
    }

    [Fact]
    public async Task Only_the_first_key_collects_an_approval()
    {
        var id = (await requester.CreateAsync(Request)).Id;
        await ann.ApproveAsync(id);

        await requester.CollectAsync(id, "first-run");

        (await requester.CollectAsync(id, "first-run")).CollectedAt.ShouldNotBeNull();
        var refusal = await Should.ThrowAsync<ApprovalsException>(() => requester.CollectAsync(id, "second-run"));
        refusal.Code.ShouldBe(ErrorCodes.AlreadyCollected);
    }

    private async Task<Guid> PendingAsync()
    {
        List<Approval> pending = [];
        await Eventually.Async(async () =>
        {
            pending = await ann.PendingAsync().Where(approval => approval.Title == Request.Title).ToListAsync();
            return pending.Count > 0;
        });
        return pending.ShouldHaveSingleItem().Id;
    }
}
