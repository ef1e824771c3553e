using System.Net;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;

namespace Approvals.Client.Tests;

/// <summary>The client against the real service, for what a fake could get wrong in the same way as the client.</summary>
[Collection(WithService.Name)]
public sealed class ServiceTests(ServiceProcess service)
{
    private static readonly CreateApproval ForAnn = new() { Title = "Deploy?", Approvers = ["user:ann"] };

    private readonly ApprovalsClient ci = service.ClientOf("ci", "requester");
    private readonly ApprovalsClient ann = service.ClientOf("ann", "approver");

    [Fact]
    public async Task Service_accepts_every_call()
    {
        var id = (await ci.CreateAsync(ForAnn with { Approvers = ["user:ann", "user:bob"], RequireMinApprovers = 2 })).Id;
        (await ann.DelegateAsync(id, "user:eve", "away")).Delegations.Count.ShouldBe(1);
        (await ann.RevokeDelegationAsync(id)).Delegations.ShouldBeEmpty();
        (await ann.ApproveAsync(id)).Votes.Count.ShouldBe(1);
        (await ann.RetractVoteAsync(id)).Votes.ShouldBeEmpty();
        (await ann.CommentAsync(id, "Later.")).Comments.Count.ShouldBe(1);
        await ci.RemindAsync(id);
        (await ann.BatchAsync([new BatchDecision(id, Verdict.Approve)])).ShouldHaveSingleItem().Status.ShouldBe(200);
        (await ci.CancelAsync(id, "obsolete")).Decision!.Cause.ShouldBe(DecisionCauses.Cancel);

        var refused = await Should.ThrowAsync<ApprovalsException>(() => service.ClientOf("bob", "approver").ApproveAsync(id));
        refused.Code.ShouldBe(ErrorCodes.AlreadyDecided);
        refused.Problem!.Approval!.Id.ShouldBe(id);
        Receipt.Verify(await ci.ReceiptAsync(id), await ci.KeySetAsync()).Outcome.ShouldBe(ApprovalStatus.Cancelled);
        (await ci.AuditAsync(id)).Count.ShouldBeGreaterThan(5);

        var second = (await ci.CreateAsync(ForAnn)).Id;
        (await service.ClientOf("olivia", "operator").OverrideAsync(second, ApprovalStatus.Rejected, "fire")).Decision!.Cause.ShouldBe(DecisionCauses.Override);
        (await service.ClientOf("olivia", "auditor").StatisticsAsync()).Total.ShouldBeGreaterThan(1);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Waits_survive_that_the_service_is_killed_and_started_again()
    {
        var client = NewClient(new SocketsHttpHandler());
        var ids = await CreateAsync(30);
        var waits = ids.ConvertAll(id => client.WaitForDecisionAsync(id));
        await ann.ApproveAsync(ids[^1]);
        (await waits[^1].WaitAsync(TimeSpan.FromSeconds(60))).Status.ShouldBe(ApprovalStatus.Approved);

        await service.KillAsync();
        await service.StartAsync();
        foreach (var id in ids)
            await ann.ApproveAsync(id);
        (await Task.WhenAll(waits).WaitAsync(TimeSpan.FromSeconds(60))).Select(approval => approval.Id).ShouldBe(ids);
    }

    [Fact]
    public async Task Waits_go_on_where_a_proxy_does_not_pass_WebSockets()
    {
        var client = NewClient(new WithoutWebSockets());
        var ids = await CreateAsync(10);
        var waits = ids.ConvertAll(id => client.WaitForDecisionAsync(id));
        foreach (var id in ids)
            await ann.ApproveAsync(id);
        (await Task.WhenAll(waits).WaitAsync(TimeSpan.FromSeconds(60))).ShouldAllBe(approval => approval.Status == ApprovalStatus.Approved);
    }

    /// <summary>A client whose third wait uses the event stream.</summary>
    private ApprovalsClient NewClient(HttpMessageHandler handler) => new(
        new HttpClient(handler) { BaseAddress = service.Address },
        new ApprovalsClientOptions { ApiKey = ServiceProcess.TokenOf("ci", "requester"), MaxLongPolls = 2 });

    private async Task<List<Guid>> CreateAsync(int count)
    {
        var ids = new List<Guid>();
        for (var i = 0; i < count; i++)
            ids.Add((await ci.CreateAsync(ForAnn)).Id);
        return ids;
    }

    private sealed class WithoutWebSockets : DelegatingHandler
    {
        public WithoutWebSockets() => InnerHandler = new SocketsHttpHandler();

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            request.RequestUri!.AbsolutePath == "/api/stream"
                ? Task.FromResult(new HttpResponseMessage(HttpStatusCode.UpgradeRequired))
                : base.SendAsync(request, cancellationToken);
    }
}
