using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Testing;

namespace Approvals.Client.Tests.Gating;

/// <summary>The start loop against the real server.</summary>
[Collection(WithService.Name)]
public sealed class StartTests(ServiceProcess service) : PolicyTests(service)
{
    [Fact]
    public async Task Start_waits_for_the_vote_and_succeeds_for_one_run()
    {
        var client = Requester();
        var id = (await client.CreateAsync(Request)).Id;
        var start = client.StartAsync(id, "first-run");
        await Eventually.Async(() => !Lines.IsEmpty);
        start.IsCompleted.ShouldBeFalse();
        await Ann.ApproveAsync(id);

        (await start).CollectedAt.ShouldNotBeNull();

        await client.StartAsync(id, "first-run");
        (await RefusalOfAsync(id)).Code.ShouldBe(ErrorCodes.AlreadyCollected);
        (await client.AuditAsync(id)).Count(entry => entry.Type == "started").ShouldBe(1);
    }

    [Fact]
    public async Task Rejection_stops_the_start_with_its_reason()
    {
        var id = (await Requester().CreateAsync(Request)).Id;
        var refusal = RefusalOfAsync(id);
        await Ann.RejectAsync(id, new RejectBody("Not today."));
        ((await refusal).Code, (await refusal).Message).ShouldBe((ErrorCodes.NotApproved, "The request was rejected (votes): Not today."));
    }

    [Fact]
    public async Task Erased_approval_neither_starts_nor_passes_a_check()
    {
        var id = await ApprovedAsync();
        await SendAsync(HttpMethod.Post, $"api/approvals/{id}/erase", """{"reason":"Personal data"}""");
        (await RefusalOfAsync(id)).Code.ShouldBe(ErrorCodes.Erased);
        (await Should.ThrowAsync<ApprovalsException>(() => Requester().EnsureApprovedAsync(id))).Code.ShouldBe(ErrorCodes.Erased);
    }

    [Theory]
    [InlineData(false, 4)]
    [InlineData(true, 4)]
    [InlineData(false, 0)]
    public async Task Start_reports_a_freeze_once_and_succeeds_after_the_lift(bool isUsed, int longPolls)
    {
        var client = Requester(longPolls);
        var id = await ApprovedAsync();
        if (isUsed)
            await client.StartAsync(id, "run");
        var lift = await FreezeAsync();

        var start = client.StartAsync(id, "run");
        await Eventually.Async(() => !Lines.IsEmpty);
        start.IsCompleted.ShouldBeFalse();
        await lift();

        await start.WaitAsync(Eventually.DefaultDeadline);
        Lines.ShouldBe(
            [$"Waiting for the end of a freeze: {client.PageOf(id)}", "The request has its approvals. On hold for a freeze: Incident"]);
    }

    [Fact]
    public async Task Withdrawal_has_a_reason_code_and_a_cancellation_has_none()
    {
        var client = Requester();
        var withdrawn = await client.WithdrawAsync((await client.CreateAsync(Request)).Id, "Any words.", default);
        var cancelled = await client.CancelAsync((await client.CreateAsync(Request)).Id, "Any words.");
        var revoked = await client.RevokeAsync(await ApprovedAsync(), WithdrawalReasons.CommandEnded);
        (withdrawn.IsWithdrawn, cancelled.IsWithdrawn, revoked.IsWithdrawn).ShouldBe((true, false, true));
    }

    private async Task<Guid> ApprovedAsync() => (await Ann.ApproveAsync((await Requester().CreateAsync(Request)).Id)).Id;

    private Task<ApprovalsException> RefusalOfAsync(Guid id) => Should.ThrowAsync<ApprovalsException>(Requester().StartAsync(id));
}
