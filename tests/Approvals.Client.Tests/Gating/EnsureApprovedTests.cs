using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Testing;

namespace Approvals.Client.Tests.Gating;

/// <summary>The check before an action, against the real server.</summary>
[Collection(WithService.Name)]
public sealed class EnsureApprovedTests(ServiceProcess service)
{
    private readonly ApprovalsClient requester = service.ClientOf("ci", "requester");
    private readonly ApprovalsClient ann = service.ClientOf("ann", "approver");

    [Theory]
    [InlineData(EffectiveStatus.Pending, ErrorCodes.NotDecided)]
    [InlineData(EffectiveStatus.Rejected, ErrorCodes.NotApproved)]
    [InlineData(EffectiveStatus.Cancelled, ErrorCodes.NotApproved)]
    [InlineData(EffectiveStatus.Expired, ErrorCodes.Expired)]
    [InlineData(EffectiveStatus.Revoked, ErrorCodes.Revoked)]
    public async Task Every_status_but_approved_is_refused(EffectiveStatus status, string code)
    {
        var id = await RequestAsync(status);
        var refusal = await Should.ThrowAsync<ApprovalsException>(() => requester.EnsureApprovedAsync(id));
        refusal.Code.ShouldBe(code);
        refusal.OutcomeUnknown.ShouldBeFalse();
        refusal.Problem!.Approval!.EffectiveStatus.ShouldBe(status);
    }

    [Fact]
    public async Task Each_check_asks_the_server()
    {
        var id = await RequestAsync(EffectiveStatus.Approved);
        (await requester.EnsureApprovedAsync(id)).EffectiveStatus.ShouldBe(EffectiveStatus.Approved);
        await ann.RevokeAsync(id, "Wrong build.");
        var refusal = await Should.ThrowAsync<ApprovalsException>(() => requester.EnsureApprovedAsync(id));
        refusal.Message.ShouldBe("The approval was revoked by user:ann: Wrong build.");
    }

    [Fact]
    public async Task Unavailable_server_fails_the_check_after_the_configured_attempts()
    {
        await using var down = await FakeService.StartAsync();
        for (var i = 0; i < 10; i++)
            down.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503, before: true));
        var client = down.Client(new ApprovalsClientOptions { MaxAttempts = 3, BaseDelay = TimeSpan.FromMilliseconds(1) });
        (await Should.ThrowAsync<ApprovalsException>(() => client.EnsureApprovedAsync(Guid.NewGuid()))).OutcomeUnknown.ShouldBeTrue();
        down.Requests.Count.ShouldBe(3);
    }

    [Fact]
    public async Task History_statistics_and_receipt_show_a_revocation()
    {
        var revoked = await RequestAsync(EffectiveStatus.Revoked);
        var valid = await RequestAsync(EffectiveStatus.Approved);
        var query = new HistoryQuery { EffectiveStatus = EffectiveStatus.Revoked };
        var found = await requester.HistoryAsync(query).Select(approval => approval.Id).ToListAsync();
        found.ShouldContain(revoked);
        found.ShouldNotContain(valid);
        (await service.ClientOf("audrey", "auditor").StatisticsAsync()).Revoked.ShouldNotBeNull().ShouldBeGreaterThanOrEqualTo(found.Count);

        var receipt = Receipt.Verify(await requester.ReceiptAsync(revoked), await requester.KeySetAsync());
        receipt.Revoked.ShouldNotBeNull().By.ShouldBe("user:ann");
        // On a machine whose clock is behind, validUntil is still in the future.
        var early = receipt with { ValidUntil = DateTimeOffset.MaxValue };
        early.Approves(revoked, JsonElement.Parse("{}")).ShouldBeFalse();
        (early with { Revoked = null }).Approves(revoked, JsonElement.Parse("{}")).ShouldBeTrue();
    }

    private async Task<Guid> RequestAsync(EffectiveStatus status)
    {
        var validForMs = status == EffectiveStatus.Expired ? 1 : 3_600_000;
        var request = new CreateApproval { Title = "Deploy", Approvers = ["user:ann"], ValidForMs = validForMs };
        var id = (await requester.CreateAsync(request)).Id;
        await (status switch
        {
            EffectiveStatus.Pending => Task.CompletedTask,
            EffectiveStatus.Rejected => ann.RejectAsync(id, new RejectBody("No.")),
            EffectiveStatus.Cancelled => requester.CancelAsync(id),
            _ => ann.ApproveAsync(id),
        });
        if (status == EffectiveStatus.Revoked)
            await ann.RevokeAsync(id, "Wrong build.");
        await Eventually.Async(async () => (await requester.GetAsync(id)).EffectiveStatus == status);
        return id;
    }
}
