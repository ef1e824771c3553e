using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;

namespace Approvals.Client.Tests.Transport;

public sealed class ChangesTests : IAsyncLifetime
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private FakeService service = null!;
    private ApprovalsClient client = null!;

    public async Task InitializeAsync()
    {
        service = await FakeService.StartAsync();
        client = service.Client();
    }

    public async Task DisposeAsync() => await service.DisposeAsync();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Changes_from_the_first_message_on_are_told_in_order(bool refusesSockets)
    {
        service.Stream.RefusesSockets = refusesSockets;
        service.Decide(await CreateAsync(), "approved");
        await using var changes = client.ChangesAsync().GetAsyncEnumerator();
        (await NextAsync(changes)).ShouldBe((1, null, null, "", false));
        var id = await CreateAsync();
        service.Decide(id, "approved");
        (await NextChangeAsync(changes)).ShouldBe((refusesSockets ? 1 : 2, id, 3, "vote-cast decided", false));
    }

    [Fact]
    public async Task Changes_go_on_after_a_lost_connection_and_from_a_position()
    {
        await using var changes = client.ChangesAsync().GetAsyncEnumerator();
        await NextAsync(changes);
        var id = await CreateAsync();
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503));
        service.Stream.Drop();
        service.Decide(id, "approved");
        (await NextChangeAsync(changes)).Id.ShouldBe(id);
        await using var resumed = client.ChangesAsync(since: 0).GetAsyncEnumerator();
        (await NextChangeAsync(resumed)).Id.ShouldBe(id);
    }

    [Fact]
    public async Task Missed_changes_are_told_as_such()
    {
        service.Stream.HasForgotten = true;
        service.Decide(await CreateAsync(), "approved");
        await using var changes = client.ChangesAsync(since: 0).GetAsyncEnumerator();
        await NextAsync(changes);
        (await NextAsync(changes)).ShouldBe((0, null, null, "", true));
    }

    [Fact]
    public async Task Refusal_ends_the_changes()
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(401, ErrorCodes.Unauthenticated));
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(401, ErrorCodes.Unauthenticated));
        await using var changes = client.ChangesAsync().GetAsyncEnumerator();
        (await Should.ThrowAsync<ApprovalsException>(() => NextAsync(changes))).Code.ShouldBe(ErrorCodes.Unauthenticated);
    }

    private static async Task<(long Position, Guid? Id, int? Version, string Events, bool IsReset)> NextAsync(IAsyncEnumerator<ApprovalChange> changes)
    {
        (await changes.MoveNextAsync().AsTask().WaitAsync(Patience)).ShouldBeTrue();
        var (position, id, version, events, isReset) = changes.Current;
        return (position, id, version, string.Join(' ', events), isReset);
    }

    private static async Task<(long Position, Guid? Id, int? Version, string Events, bool IsReset)> NextChangeAsync(IAsyncEnumerator<ApprovalChange> changes)
    {
        while (true)
        {
            if (await NextAsync(changes) is { Id: not null } change)
                return change;
        }
    }

    private async Task<Guid> CreateAsync() => (await client.CreateAsync(new CreateApproval { Title = "Deploy" })).Id;
}
