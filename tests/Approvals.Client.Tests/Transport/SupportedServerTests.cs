using System.Text.Json.Nodes;
using Approvals.Client.Tests.Support;

namespace Approvals.Client.Tests.Transport;

/// <summary>An approval without the member <c>deployment</c> comes from a server before 0.8.0.</summary>
public sealed class SupportedServerTests : IAsyncLifetime
{
    private static readonly Guid Id = Guid.NewGuid();

    private FakeService service = null!;

    public async Task InitializeAsync() => service = await FakeService.StartAsync();

    public async Task DisposeAsync() => await service.DisposeAsync();

    [Fact]
    public Task Start_fails_at_its_first_read()
    {
        service.FixedAnswers[$"/api/approvals/{Id}"] = OldApproval();
        return ShouldBeRefusedOnceAsync(() => service.Client().StartAsync(Id));
    }

    [Fact]
    public Task List_fails()
    {
        service.FixedAnswers["/api/approvals/history"] = new JsonObject { ["items"] = new JsonArray(OldApproval()) };
        return ShouldBeRefusedOnceAsync(() => service.Client().HistoryAsync().ToListAsync().AsTask());
    }

    private static JsonObject OldApproval()
    {
        var approval = Some.Decided(Some.Pending(), "approved", "good");
        approval.Remove("deployment");
        return approval;
    }

    private async Task ShouldBeRefusedOnceAsync(Func<Task> call)
    {
        var failure = await Should.ThrowAsync<ApprovalsException>(call);

        (failure.Code, failure.OutcomeUnknown, failure.Problem!.Approval).ShouldBe((ErrorCodes.ServerTooOld, false, null));
        service.Requests.Count.ShouldBe(1);
    }
}
