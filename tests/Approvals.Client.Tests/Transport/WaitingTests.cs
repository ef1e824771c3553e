using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Client.Tests.Transport;

public sealed class WaitingTests : IAsyncLifetime
{
    private FakeService service = null!;
    private ApprovalsClient client = null!;
    private Guid id;

    public async Task InitializeAsync()
    {
        service = await FakeService.StartAsync();
        client = service.Client();
        id = (await client.CreateAsync(new CreateApproval { Title = "Deploy" })).Id;
    }

    public async Task DisposeAsync() => await service.DisposeAsync();

    [Fact]
    public async Task Wait_returns_as_soon_as_the_approval_is_decided()
    {
        // Because a second poll would follow the end of the first, we take the usual long one.
        var waiting = service.Client(new ApprovalsClientOptions()).WaitForDecisionAsync(id);
        await service.SeenAsync(requests => Polls(requests) == 1);
        waiting.IsCompleted.ShouldBeFalse();
        service.Decide(id, "approved");
        (await waiting).Status.ShouldBe(ApprovalStatus.Approved);
        Polls(service.Requests).ShouldBe(1);
    }

    [Fact]
    public async Task Wait_survives_dropped_connections_server_errors_early_204_answers_and_pages_of_a_proxy()
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Drop());
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503, "unavailable", "0"));
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(500));
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(204));
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Page());
        var waiting = client.WaitForDecisionAsync(id);
        await service.SeenAsync(requests => Polls(requests) >= 6);
        service.Decide(id, "rejected", "Not today.");
        var decided = await waiting;
        decided.Decision!.Reason.ShouldBe("Not today.");
        decided.Decision.Outcome.ShouldBe(ApprovalStatus.Rejected);
    }

    [Fact]
    public async Task Wait_polls_again_without_a_pause_after_a_poll_that_ended_without_a_decision()
    {
        // Only the first poll moves this clock, so a pause would never end.
        var time = new FakeTimeProvider();
        var options = new ApprovalsClientOptions { Time = time };
        service.PlannedMisbehaviours.Enqueue(new Misbehaviour(Before: true, context =>
        {
            time.Advance(options.PollWait);
            return Misbehaviour.Answer(204).DoAsync(context);
        }));
        service.Decide(id, "approved");
        (await service.Client(options).WaitForDecisionAsync(id).WaitAsync(TimeSpan.FromSeconds(60))).Status.ShouldBe(ApprovalStatus.Approved);
        Polls(service.Requests).ShouldBe(2);
    }

    [Fact]
    public async Task Wait_pauses_between_polls_that_are_answered_at_once()
    {
        for (var i = 0; i < 5; i++)
            service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(204));
        (await PausesUntilDecisionAsync()).Select(pause => pause.TotalMilliseconds).ShouldBe([50, 100, 200, 400, 800]);
    }

    [Fact]
    public async Task Wait_respects_Retry_After()
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503, "unavailable", "3600"));
        (await PausesUntilDecisionAsync()).ShouldBe([TimeSpan.FromHours(1) + TimeSpan.FromMilliseconds(50)]);
    }

    [Fact]
    public async Task Wait_can_be_canceled_during_a_pause()
    {
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503, "unavailable", "3600"));
        using var stop = new CancellationTokenSource();
        // The client draws its jitter when it begins a pause.
        var pausing = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var waiting = service.Client(new ApprovalsClientOptions { Jitter = () => pausing.TrySetResult() ? 0 : 1 }).WaitForDecisionAsync(id, stop.Token);
        await pausing.Task.WaitAsync(TimeSpan.FromSeconds(60));
        await stop.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(() => waiting.WaitAsync(TimeSpan.FromSeconds(60)));
    }

    [Fact]
    public async Task Wait_for_an_unknown_approval_fails_at_once()
    {
        var refused = await Should.ThrowAsync<ApprovalsException>(() => client.WaitForDecisionAsync(Guid.NewGuid()));
        refused.Code.ShouldBe("not-found");
    }

    private static int Polls(IReadOnlyCollection<SeenRequest> requests) => requests.Count(request => request.Path.EndsWith("/decision", StringComparison.Ordinal));

    private async Task<List<TimeSpan>> PausesUntilDecisionAsync()
    {
        var time = new SkippedPauses();
        service.Decide(id, "approved");
        var options = new ApprovalsClientOptions { BaseDelay = TimeSpan.FromMilliseconds(100), PollGrace = SkippedPauses.TimeLimit, Jitter = () => 0, Time = time };
        (await service.Client(options).WaitForDecisionAsync(id)).Status.ShouldBe(ApprovalStatus.Approved);
        return time.Pauses;
    }

    /// <summary>A stopped clock that records each pause and ends it immediately. A timer of <see cref="TimeLimit"/> or more never fires.</summary>
    private sealed class SkippedPauses : TimeProvider
    {
        public static readonly TimeSpan TimeLimit = TimeSpan.FromDays(1);

        public List<TimeSpan> Pauses { get; } = [];

        public override long GetTimestamp() => 0;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            if (dueTime >= TimeLimit)
                return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
            Pauses.Add(dueTime);
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
