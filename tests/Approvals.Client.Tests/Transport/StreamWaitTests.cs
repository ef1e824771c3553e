using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Client.Tests.Transport;

/// <summary>Waits that share the event stream. The limit for long polls is 0, so that a single wait is enough to open it.</summary>
public sealed class StreamWaitTests : IAsyncLifetime
{
    private FakeService service = null!;
    private ApprovalsClient client = null!;

    public async Task InitializeAsync()
    {
        service = await FakeService.StartAsync();
        client = service.Client(Options());
    }

    public async Task DisposeAsync() => await service.DisposeAsync();

    [Fact]
    public async Task Waits_share_one_connection_and_each_reads_its_approval_only_at_first_and_after_its_decision()
    {
        var ids = await CreateAsync(200);
        var waits = ids.ConvertAll(id => client.WaitForDecisionAsync(id));
        await service.AnsweredAsync(requests => Reads(requests) == 200);
        ids.ForEach(id => service.Decide(id, "approved"));
        (await Task.WhenAll(waits)).Select(approval => approval.Id).ShouldBe(ids);
        Sockets().ShouldBe(1);
        Reads(service.Requests).ShouldBe(400);
    }

    [Fact]
    public async Task Wait_for_an_approval_that_is_decided_already_returns_at_once()
    {
        var id = (await CreateAsync(1))[0];
        service.Decide(id, "rejected", "No.");
        (await client.WaitForDecisionAsync(id)).Decision!.Reason.ShouldBe("No.");
    }

    [Fact]
    public async Task Two_waits_for_one_approval_both_return()
    {
        var id = (await CreateAsync(1))[0];
        var waits = new[] { client.WaitForDecisionAsync(id), client.WaitForDecisionAsync(id) };
        await service.AnsweredAsync(requests => Reads(requests) == 2);
        service.Decide(id, "approved");
        (await Task.WhenAll(waits)).ShouldAllBe(approval => approval.Status == ApprovalStatus.Approved);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Decision_that_is_made_while_the_connection_is_lost_is_not_missed(bool isForgotten)
    {
        var ids = await CreateAsync(3);
        service.Decide(ids[0], "approved");
        service.Stream.HasForgotten = isForgotten;
        var waits = ids.Skip(1).Select(id => client.WaitForDecisionAsync(id)).ToList();
        await service.AnsweredAsync(requests => Reads(requests) == 2);

        // Refused until the decision is made, so that it falls into the time without a connection.
        service.PlannedMisbehaviours.Enqueue(new Misbehaviour(Before: true, context =>
        {
            service.Decide(ids[1], "approved");
            context.Response.StatusCode = 503;
            return Task.CompletedTask;
        }));
        service.Stream.Drop();
        (await waits[0]).Id.ShouldBe(ids[1]);
        waits[1].IsCompleted.ShouldBeFalse();
        service.Decide(ids[2], "approved");
        (await waits[1]).Id.ShouldBe(ids[2]);
        service.Requests.Where(request => request.Path == "/api/stream").Select(request => request.Query).Distinct().ShouldBe(["", "?since=1"]);
    }

    [Fact]
    public async Task Wait_goes_on_where_a_proxy_does_not_pass_WebSockets()
    {
        service.Stream.RefusesSockets = true;
        var ids = await CreateAsync(20);
        var waits = ids.ConvertAll(id => client.WaitForDecisionAsync(id));
        await service.AnsweredAsync(requests => Reads(requests) == 20);
        ids.ForEach(id => service.Decide(id, "approved"));
        (await Task.WhenAll(waits)).Length.ShouldBe(20);
        Sockets().ShouldBe(1);
    }

    [Fact]
    public async Task Wait_is_repeated_after_a_read_that_failed()
    {
        var id = (await CreateAsync(1))[0];
        var waiting = client.WaitForDecisionAsync(id);
        await service.AnsweredAsync(requests => Reads(requests) == 1);
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503));
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Drop());
        service.Decide(id, "approved");
        (await waiting).Status.ShouldBe(ApprovalStatus.Approved);
        Reads(service.Requests).ShouldBe(4);
    }

    [Fact]
    public async Task Wait_of_a_caller_whose_token_is_refused_fails()
    {
        var id = (await CreateAsync(1))[0];
        service.FixedAnswers.Clear();
        // Because the stream is opened again and again meanwhile, we plan more refusals than it can use up before the wait reads.
        for (var i = 0; i < 100; i++)
            service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(401, ErrorCodes.Unauthenticated));
        var refused = await Should.ThrowAsync<ApprovalsException>(() => client.WaitForDecisionAsync(id));
        refused.Code.ShouldBe(ErrorCodes.Unauthenticated);
    }

    [Fact]
    public async Task Cancelled_wait_ends_and_the_others_go_on()
    {
        var ids = await CreateAsync(2);
        using var stop = new CancellationTokenSource();
        var cancelled = client.WaitForDecisionAsync(ids[0], stop.Token);
        var other = client.WaitForDecisionAsync(ids[1]);
        await service.AnsweredAsync(requests => Reads(requests) == 2);
        await stop.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(() => cancelled);
        service.Decide(ids[1], "approved");
        (await other).Id.ShouldBe(ids[1]);
    }

    [Fact]
    public async Task Connection_is_closed_some_time_after_the_last_wait_and_opened_for_the_next()
    {
        var time = new FakeTimeProvider();
        client = service.Client(Options(time));
        var ids = await CreateAsync(2);
        await DecideAfterReadAsync(ids[0], reads: 1);
        service.Stream.SendPosition();
        service.Stream.OpenSockets.ShouldBe(1);
        time.Advance(TimeSpan.FromSeconds(31));
        service.Stream.SendPosition();
        await Eventually.Async(() => service.Stream.OpenSockets == 0);
        await DecideAfterReadAsync(ids[1], reads: 3);
        Sockets().ShouldBe(2);
    }

    [Fact]
    public async Task Few_waits_have_a_long_poll_each_and_further_ones_use_the_stream()
    {
        client = service.Client(new ApprovalsClientOptions { MaxLongPolls = 2 });
        var ids = await CreateAsync(3);
        var waits = ids.ConvertAll(id => client.WaitForDecisionAsync(id));
        await service.SeenAsync(requests => Reads(requests) == 3);
        service.Requests.Count(request => request.Path.EndsWith("/decision", StringComparison.Ordinal) && request.Query.Length > 0).ShouldBe(2);
        ids.ForEach(id => service.Decide(id, "approved"));
        await Task.WhenAll(waits);
    }

    private static ApprovalsClientOptions Options(TimeProvider? time = null) =>
        new() { MaxLongPolls = 0, BaseDelay = TimeSpan.FromMilliseconds(1), Time = time ?? TimeProvider.System };

    private static int Reads(IReadOnlyCollection<SeenRequest> requests) => requests.Count(request => request.Path.EndsWith("/decision", StringComparison.Ordinal));

    private int Sockets() => service.Requests.Count(request => request.Path == "/api/stream");

    private async Task DecideAfterReadAsync(Guid id, int reads)
    {
        var waiting = client.WaitForDecisionAsync(id);
        await service.AnsweredAsync(requests => Reads(requests) == reads);
        service.Decide(id, "approved");
        await waiting;
    }

    private async Task<List<Guid>> CreateAsync(int count)
    {
        var ids = new List<Guid>();
        for (var i = 0; i < count; i++)
            ids.Add((await client.CreateAsync(new CreateApproval { Title = $"Deploy {i}" })).Id);
        return ids;
    }
}
