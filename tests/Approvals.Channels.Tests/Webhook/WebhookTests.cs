using System.Text.Json;
using Approvals.Channels.Tests.Support;
using Approvals.Channels.Webhook;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Testing;

namespace Approvals.Channels.Tests.Webhook;

public sealed class WebhookTests : IAsyncLifetime
{
    private Receiver receiver = null!;

    public async Task InitializeAsync() => receiver = await Receiver.StartAsync();

    public async Task DisposeAsync() => await receiver.DisposeAsync();

    [Fact]
    public async Task Body_is_a_CloudEvent_with_the_approval_as_the_API_returns_it()
    {
        var message = Messages.About(Messages.Rejected(), MessageTemplates.Decided, destination: "build-farm", recipient: "callback:build-farm");
        (await SendAsync(message)).ShouldBeOfType<SendResult.Delivered>();
        (await SendAsync(message)).ShouldBeOfType<SendResult.Delivered>();

        receiver.Calls.Count.ShouldBe(2);
        var call = receiver.Calls.First();
        call.Headers["Content-Type"].ShouldBe("application/cloudevents+json; charset=utf-8");
        call.Headers["webhook-id"].ShouldBe(message.Id.ToString());
        var cloudEvent = JsonElement.Parse(call.Text);
        cloudEvent.GetProperty("specversion").GetString().ShouldBe("1.0");
        cloudEvent.GetProperty("type").GetString().ShouldBe("approvals.decided.v1");
        cloudEvent.GetProperty("id").GetGuid().ShouldBe(message.Id);
        cloudEvent.GetProperty("source").GetString().ShouldBe("https://approvals.example.com/");
        cloudEvent.GetProperty("subject").GetGuid().ShouldBe(message.ApprovalId);
        cloudEvent.GetProperty("time").GetDateTimeOffset().ShouldBe(message.Approval.UpdatedAt);
        var view = ApprovalView.Of(message.Approval, message.Now);
        cloudEvent.GetProperty("data").GetRawText().ShouldBe(JsonSerializer.Serialize(view, DomainJson.Compact.ApprovalView));
        receiver.Calls.Last().Body.ShouldBe(call.Body, "a repeat is the same to the byte");
    }

    [Theory]
    [InlineData(200, typeof(SendResult.Delivered), false)]
    [InlineData(202, typeof(SendResult.Delivered), false)]
    [InlineData(204, typeof(SendResult.Delivered), false)]
    [InlineData(301, typeof(SendResult.GiveUp), false)]
    [InlineData(304, typeof(SendResult.GiveUp), false)]
    [InlineData(307, typeof(SendResult.GiveUp), false)]
    [InlineData(400, typeof(SendResult.TryLater), false)]
    [InlineData(401, typeof(SendResult.TryLater), false)]
    [InlineData(403, typeof(SendResult.TryLater), false)]
    [InlineData(404, typeof(SendResult.TryLater), false)]
    [InlineData(408, typeof(SendResult.TryLater), false)]
    [InlineData(409, typeof(SendResult.TryLater), false)]
    [InlineData(410, typeof(SendResult.GiveUp), true)]
    [InlineData(413, typeof(SendResult.TryLater), false)]
    [InlineData(422, typeof(SendResult.TryLater), false)]
    [InlineData(425, typeof(SendResult.TryLater), false)]
    [InlineData(429, typeof(SendResult.TryLater), false)]
    [InlineData(499, typeof(SendResult.TryLater), false)]
    [InlineData(500, typeof(SendResult.TryLater), false)]
    [InlineData(503, typeof(SendResult.TryLater), false)]
    [InlineData(599, typeof(SendResult.TryLater), false)]
    public async Task Status_determines_the_result_and_redirects_are_not_followed(int status, Type meaning, bool disables)
    {
        receiver.Answer = context =>
        {
            context.Response.StatusCode = status;
            context.Response.Headers.Location = receiver.Url + "elsewhere";
            return Task.CompletedTask;
        };
        var result = await SendAsync(Messages.About(Messages.Pending(), destination: "build-farm"));
        result.ShouldBeOfType(meaning);
        (result is SendResult.GiveUp { DisablesDestination: true }).ShouldBe(disables);
        (result switch { SendResult.Delivered sent => sent.Code, SendResult.TryLater later => later.Code, SendResult.GiveUp lost => lost.Code, _ => null }).ShouldBe(status);
        (result is SendResult.TryLater { IsRefusal: true }).ShouldBe(status is 400 or 401 or 403 or 404 or 409 or 413 or 422 or 499, "only these say that the receiver works");
        receiver.Calls.Count.ShouldBe(1, "a redirect is not followed");
    }

    [Theory]
    [InlineData("120", 120)]
    [InlineData("Sat, 31 Jan 2037 10:00:00 GMT", null)]
    [InlineData("soon", 0)]
    [InlineData("-5", 0)]
    public async Task Retry_After_is_respected_in_both_forms(string header, int? seconds)
    {
        receiver.Answer = context =>
        {
            context.Response.StatusCode = 429;
            context.Response.Headers.RetryAfter = header;
            return Task.CompletedTask;
        };
        var later = (await SendAsync(Messages.About(Messages.Pending(), destination: "build-farm"))).ShouldBeOfType<SendResult.TryLater>();
        if (seconds is null)
            later.RetryAfter!.Value.ShouldBeGreaterThan(TimeSpan.FromDays(365));
        else
            later.RetryAfter.ShouldBe(seconds == 0 ? null : TimeSpan.FromSeconds(seconds.Value));
    }

    [Fact]
    public async Task Name_and_password_in_the_address_are_sent_as_basic_authentication()
    {
        var options = new WebhookOptions { Url = new Uri($"http://ci:p%40ss@{receiver.Url.Authority}/"), AllowPrivateNetworks = true };
        (await HttpClients.WebhookSender(options).SendAsync(options.Find("default")!, Guid.NewGuid(), [], CancellationToken.None)).ShouldBeOfType<SendResult.Delivered>();
        receiver.Calls.Single().Headers["Authorization"].ShouldBe("Basic " + Convert.ToBase64String("ci:p@ss"u8));
    }

    [Fact]
    public async Task Endpoint_that_hangs_is_cancelled_after_the_timeout_of_webhooks()
    {
        receiver.Answer = context => Never.Async(context.RequestAborted);
        (await SendAsync(Messages.About(Messages.Pending(), destination: "build-farm"), TimeSpan.FromMilliseconds(1)).WaitAsync(Eventually.DefaultDeadline))
            .ShouldBeOfType<SendResult.TryLater>();
    }

    [Fact]
    public async Task Time_limit_of_the_delivery_applies_without_a_timeout_of_webhooks()
    {
        using var limit = new CancellationTokenSource();
        var options = Options();
        options.Timeout.ShouldBeNull();
        receiver.Answer = context =>
        {
            limit.Cancel();
            return Never.Async(context.RequestAborted);
        };
        var sender = HttpClients.WebhookSender(options);
        var sending = new WebhookChannel(options, sender, Messages.Links).SendAsync(Messages.About(Messages.Pending(), destination: "build-farm"), limit.Token);
        await Should.ThrowAsync<OperationCanceledException>(() => sending);
    }

    [Fact]
    public async Task Endless_response_body_is_not_read()
    {
        receiver.Answer = async context =>
        {
            var chunk = new byte[64 * 1024];
            while (!context.RequestAborted.IsCancellationRequested)
                await context.Response.Body.WriteAsync(chunk, context.RequestAborted);
        };
        (await SendAsync(Messages.About(Messages.Pending(), destination: "build-farm"))).ShouldBeOfType<SendResult.Delivered>();
    }

    [Fact]
    public async Task Response_with_too_large_headers_is_retried_later()
    {
        receiver.Answer = context =>
        {
            context.Response.Headers["X-Big"] = new string('x', 30_000);
            return Task.CompletedTask;
        };
        (await SendAsync(Messages.About(Messages.Pending(), destination: "build-farm"))).ShouldBeOfType<SendResult.TryLater>()
            .IsOutage.ShouldBeFalse("the endpoint has got the message");
    }

    [Fact]
    public async Task Unreachable_endpoint_is_an_outage()
    {
        await receiver.DisposeAsync();
        (await SendAsync(Messages.About(Messages.Pending(), destination: "build-farm"))).ShouldBeOfType<SendResult.TryLater>().IsOutage.ShouldBeTrue();
    }

    [Fact]
    public void Destinations_are_configured_endpoints_and_never_people()
    {
        var sender = HttpClients.WebhookSender(Options());
        var channel = new WebhookChannel(Options(), sender, Messages.Links);
        channel.DestinationsOf(new Recipient("callback:build-farm")).ShouldBe(["build-farm"]);
        channel.DestinationsOf(new Recipient("webhook:")).ShouldBe(["default"]);
        channel.DestinationsOf(new Recipient("callback:nobody")).ShouldBeEmpty();
        channel.DestinationsOf(new Recipient("user:ann@example.com")).ShouldBeEmpty();
    }

    private async Task<SendResult> SendAsync(OutgoingMessage message, TimeSpan? timeout = null)
    {
        var options = Options(timeout);
        var sender = HttpClients.WebhookSender(options);
        return await new WebhookChannel(options, sender, Messages.Links).SendAsync(message, CancellationToken.None);
    }

    private WebhookOptions Options(TimeSpan? timeout = null) => new()
    {
        Url = receiver.Url,
        Endpoints = new Dictionary<string, WebhookEndpointOptions>(StringComparer.OrdinalIgnoreCase) { ["build-farm"] = new() { Url = receiver.Url, Secret = "shared" } },
        AllowPrivateNetworks = true,
        Timeout = timeout,
    };
}
