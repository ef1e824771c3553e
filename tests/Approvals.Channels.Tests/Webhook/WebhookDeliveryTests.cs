using Approvals.Channels.Tests.Support;
using Approvals.Channels.Webhook;
using Approvals.Domain.Notifications;
using Approvals.Domain.Requests;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.Webhook;

/// <summary>Events on their way to an endpoint that refuses some of them. The clock is virtual.</summary>
[Trait("Tier", "CI")]
public sealed class WebhookDeliveryTests : IAsyncLifetime
{
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 1, 31, 9, 30, 0, TimeSpan.Zero));
    private Receiver receiver = null!;
    private DatabaseOptions database = null!;
    private DeliveryNode node = null!;

    public async Task InitializeAsync()
    {
        (receiver, database) = (await Receiver.StartAsync(), await Databases.NewAsync(DatabaseOptions.Sqlite));
        var options = new WebhookOptions { Url = receiver.Url, AllowPrivateNetworks = true };
        // The clock of the test jumps by more than the usual limits while an event is sent.
        var delivery = new Channels.Deliveries.DeliveryOptions { SendTimeout = TimeSpan.FromHours(1), Lease = TimeSpan.FromHours(2) };
        node = await DeliveryNode.StartAsync(
            database, new ChannelsOptions { Delivery = delivery }, [new WebhookChannel(options, HttpClients.WebhookSender(options), Messages.Links)], time);
    }

    public async Task DisposeAsync()
    {
        await node.DisposeAsync();
        await receiver.DisposeAsync();
        Databases.Remove(database);
    }

    [MatrixTheory(5)]
    [InlineData(404, 10)]
    [InlineData(400, 60)]
    [InlineData(401, 60)]
    [InlineData(403, 60)]
    [InlineData(405, 10)]
    [InlineData(409, 10)]
    [InlineData(413, 10)]
    [InlineData(421, 10)]
    [InlineData(422, 10)]
    [InlineData(451, 10)]
    [InlineData(501, 10)]
    public async Task Event_that_an_endpoint_refuses_for_a_while_is_delivered_with_the_same_id(int status, int seconds)
    {
        DateTimeOffset? recovers = null;
        receiver.Answer = context =>
        {
            recovers ??= time.GetUtcNow().AddSeconds(seconds);
            context.Response.StatusCode = time.GetUtcNow() < recovers ? status : StatusCodes.Status200OK;
            return Task.CompletedTask;
        };
        var id = await node.CreateAsync(SomeRequests.OfAnn("webhook") with { TimeoutMs = null });

        await PassAsync(async () => await node.LogAsync(id) is [{ Status: DeliveryStatus.Sent }]);

        var delivery = (await node.LogAsync(id)).Single();
        delivery.History[0].Code.ShouldBe(status);
        delivery.History[^1].Code.ShouldBe(StatusCodes.Status200OK);
        receiver.Calls.Count.ShouldBe(delivery.Attempts);
        receiver.Calls.Select(call => call.Headers["webhook-id"]).Distinct().ShouldHaveSingleItem().ShouldBe(delivery.Id.ToString());
    }

    [Fact]
    public async Task Event_that_an_endpoint_always_refuses_holds_back_no_other()
    {
        Refuse("Refused for ever");
        // More than the failures in a row after which an endpoint is left alone.
        for (var count = 0; count < new Channels.Deliveries.BreakerOptions().Failures + 2; count++)
        {
            var id = await node.CreateAsync(SomeRequests.OfAnn("webhook") with { TimeoutMs = null, Title = "Refused for ever" });
            await node.LogAsync(id, log => log is [{ Attempts: 1, Status: DeliveryStatus.Pending }]);
        }

        var next = await node.CreateAsync(SomeRequests.OfAnn("webhook") with { TimeoutMs = null });
        (await node.LogAsync(next, log => log is [{ Status: DeliveryStatus.Sent }])).Single().Attempts.ShouldBe(1);
    }

    [Fact]
    public async Task Later_event_of_an_approval_does_not_wait_for_one_that_is_refused()
    {
        Refuse("approvals.requested.v1");
        var id = await node.CreateAsync(SomeRequests.OfAnn("webhook") with { TimeoutMs = null, Escalation = [new EscalationLevel(180_000, [SomeRequests.Bob.Self])] });
        await PassAsync(async () => await node.LogAsync(id) is [{ Status: DeliveryStatus.Pending }, { Status: DeliveryStatus.Sent }]);
        // Because a retry of the refused event is due at about the same time, we do not know which call is the last.
        receiver.Calls.ShouldContain(call => call.Text.Contains("approvals.escalated.v1", StringComparison.Ordinal));
    }

    /// <summary>Answers 400 to every event with this text, and 200 to the others.</summary>
    private void Refuse(string text) => receiver.Answer = context =>
    {
        context.Response.StatusCode = context.Features.Get<Received>()!.Text.Contains(text, StringComparison.Ordinal) ? StatusCodes.Status400BadRequest : StatusCodes.Status200OK;
        return Task.CompletedTask;
    };

    private Task PassAsync(Func<Task<bool>> until) => Eventually.Async(
        async () =>
        {
            if (await until())
                return true;
            time.Advance(TimeSpan.FromSeconds(5));
            return false;
        },
        TimeSpan.FromSeconds(60));
}
