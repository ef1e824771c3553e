using System.Text.Json;
using Approvals.Channels.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Operations;

[Trait("Tier", "CI")]
public sealed class OperatorTests(OperatorTests.RunningService running) : IClassFixture<OperatorTests.RunningService>
{
    private static readonly User Operator = User.Of("op@example.com", ["operator"]);
    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);

    private readonly Receiver receiver = running.Receiver;
    private readonly Service service = running.Service;

    [Fact]
    public async Task Template_preview_shows_the_parts_of_a_message()
    {
        var preview = (await service.PostAsync(Operator, "/api/templates/preview", new { template = "approval-requested", channel = "email" })).Expect(200).Json;
        preview.GetProperty("parts").EnumerateObject().Select(part => part.Name).ShouldBe(["subject", "text", "html"]);
        preview.GetProperty("parts").GetProperty("subject").GetString().ShouldBe("Approval needed: Deploy payments 4.7.11 to production");
        preview.GetProperty("parts").GetProperty("html").GetString()!.ShouldContain("<h1");
    }

    [Fact]
    public async Task Template_preview_accepts_an_approval_and_a_changed_template()
    {
        var approval = await service.CreateAsync(Ci, new { title = "Ship it {{approval.id}} <b>", approvers = new[] { "user:ann" } });
        var body = new { template = "approval-requested", channel = "in-app", source = "{{approval.requester}}: {{approval.title}}", approvalId = approval.Id };
        var preview = (await service.PostAsync(Operator, "/api/templates/preview", body)).Expect(200).Json;
        preview.GetProperty("parts").GetProperty("text").GetString().ShouldBe("ci@example.com: Ship it {{approval.id}} <b>");
    }

    [MatrixTheory(4)]
    [InlineData("""{"template":"approval-wanted","channel":"email"}""")]
    [InlineData("""{"template":"approval-requested","channel":"pigeon"}""")]
    [InlineData("""{"template":"approval-requested","channel":"email","part":"pdf"}""")]
    [InlineData("""{"template":"approval-requested","channel":"email","source":"x"}""")]
    [InlineData("""{"template":"approval-requested","channel":"email","part":"text","source":"{{nothing}}"}""")]
    [InlineData("""{"template":"approval-requested","channel":"email","part":"html","source":"{{{approval.title}}}"}""")]
    [InlineData("""{"template":"approval-requested","channel":"slack","source":"not json"}""")]
    [InlineData("""{"template":"approval-requested","channel":"email","more":1}""")]
    public async Task Template_preview_with_invalid_input_is_refused(string body) =>
        (await service.PostAsync(Operator, "/api/templates/preview", JsonElement.Parse(body))).ExpectProblem(400, "invalid-request");

    [Fact]
    public async Task Webhook_test_sends_a_signed_event_and_returns_its_result()
    {
        var before = receiver.Calls.Count;
        var sent = (await service.PostAsync(Operator, "/api/webhooks/farm/test")).Expect(200).Json;
        sent.GetProperty("status").GetString().ShouldBe("sent");
        var call = receiver.Calls.Skip(before).Single();
        call.Headers.ContainsKey("webhook-signature").ShouldBeTrue();
        call.Headers["webhook-id"].ShouldBe(sent.GetProperty("id").GetString());
        JsonElement.Parse(call.Text).GetProperty("type").GetString().ShouldBe("approvals.test.v1");

        receiver.Answer = context =>
        {
            context.Response.StatusCode = 418;
            return Task.CompletedTask;
        };
        var failed = (await service.PostAsync(Operator, "/api/webhooks/farm/test")).Expect(200).Json;
        failed.GetProperty("status").GetString().ShouldBe("failed");
        failed.GetProperty("code").GetInt32().ShouldBe(418);
        (await service.PostAsync(Operator, "/api/webhooks/nobody/test")).ExpectProblem(404, "not-found");
    }

    [Fact]
    public async Task Template_preview_and_webhook_test_are_for_operators_only()
    {
        var before = receiver.Calls.Count;
        foreach (var path in new[] { "/api/templates/preview", "/api/webhooks/farm/test" })
        {
            (await service.PostAsync(Ci, path, new { template = "approval-requested", channel = "email" })).ExpectProblem(403, "forbidden");
            (await service.PostAsync(new User("nobody", "x"), path)).ExpectProblem(401, "unauthenticated");
        }

        receiver.Calls.Count.ShouldBe(before);
    }

    public sealed class RunningService : IAsyncLifetime
    {
        internal Receiver Receiver { get; private set; } = null!;

        internal Service Service { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            Receiver = await Receiver.StartAsync();
            Service = new Service(
                "sqlite", null, ("Channels:Webhook:Endpoints:farm:Url", Receiver.Url.ToString()), ("Channels:Webhook:Endpoints:farm:Secret", "shared"),
                ("Channels:Webhook:AllowPrivateNetworks", "true"));
        }

        public async Task DisposeAsync()
        {
            await Service.DisposeAsync();
            await Receiver.DisposeAsync();
        }
    }
}
