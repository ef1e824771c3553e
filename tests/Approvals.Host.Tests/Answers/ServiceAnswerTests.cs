using System.Net.Http.Headers;
using System.Text.Json;
using Approvals.Channels.Tests.Support;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Answers;

/// <summary>Compares responses with a golden file, for those requests that need the whole service.</summary>
[Trait("Tier", "CI")]
public sealed class ServiceAnswerTests : IAsyncLifetime
{
    private static readonly User Root = User.Of("root@company.com", ["operator", "requester"]);
    private static readonly User Ann = User.Approver("ann@company.com");

    private readonly Transcript transcript = new(
        "key", "prefix", "token", "x", "y", "kid", "position", "cursor", "durationMs", "heartbeatAgeMs", "clockOffsetMs", "journalLagMs", "armed", "active", "address", "shards", "state",
        "checks");

    private Receiver receiver = null!;
    private Service service = null!;

    public async Task InitializeAsync()
    {
        receiver = await Receiver.StartAsync();
        service = new Service(
            "sqlite", null, ("Channels:Webhook:Endpoints:farm:Url", receiver.Url.ToString()), ("Channels:Webhook:AllowPrivateNetworks", "true"));
    }

    public async Task DisposeAsync()
    {
        await service.DisposeAsync();
        await receiver.DisposeAsync();
    }

    [Fact]
    public async Task Responses_for_operators_streams_and_embedded_pages_match_the_golden_file()
    {
        await Ask(Root, "POST /api/keys", """{"name":"Build CI","roles":["requester"],"groups":["group:Builders"],"expiresAt":"2090-01-31T09:30:00Z"}""", ("Idempotency-Key", "k"));
        await Ask(Root, "POST /api/keys", """{"name":"Build CI","roles":["requester"],"groups":["group:Builders"],"expiresAt":"2090-01-31T09:30:00Z"}""", ("Idempotency-Key", "k"));
        await Ask(Root, "POST /api/keys", """{"name":"Build CI"}""", ("Idempotency-Key", "k"));
        await Ask(Root, "POST /api/keys", """{"name":"a@b","roles":["x"],"groups":[null],"expiresAt":"2020-01-31T09:30:00Z"}""");
        await Ask(Root, "POST /api/keys?z=1", "{}");
        await Ask(Ann, "POST /api/keys", "{}");
        await Ask(Ann, "POST /api/keys?z=1", """{"name":"a"}""");
        await Ask(Ann, "POST /api/keys", """{"name":"a"}""");
        var list = Reply(await Ask(Root, "GET /api/keys"));
        await Ask(Root, "DELETE /api/keys/" + list.Json.GetProperty("items")[0].GetProperty("id").GetString());
        await Ask(Root, "DELETE /api/keys/" + Guid.Empty);
        await Ask(Root, "DELETE /api/keys/x");
        var cluster = await service.GetAsync(Root, "/api/cluster");
        transcript.Hide(cluster.String("self"));
        transcript.Hide(cluster.Json.GetProperty("nodes")[0].GetProperty("version").GetString()!);
        await Ask(Root, "GET /api/cluster");
        await Ask(Ann, "GET /api/cluster");
        await Ask(Ann, "POST /api/cluster/drain");
        await Ask(Root, "POST /api/cluster/drain", """{"node":"nobody"}""");
        await Ask(Root, "POST /api/cluster/drain", """{"node":7}""");
        await Ask(Root, "POST /api/templates/preview", """{"template":"approval-requested","channel":"email","part":"text","source":"{{approval.title}} \"<ü>\""}""");
        await Ask(Root, "POST /api/templates/preview", """{"template":"approval-requested","channel":"in-app"}""");
        await Ask(Root, "POST /api/templates/preview", """{"template":"x","channel":"email","z":1}""");
        await Ask(Root, "POST /api/templates/preview", """{"template":"x","channel":"email"}""");
        await Ask(Root, "POST /api/templates/preview", "");
        await Ask(Ann, "POST /api/templates/preview", "{");
        await Ask(Root, "POST /api/webhooks/farm/test");
        receiver.Answer = context =>
        {
            context.Response.StatusCode = 418;
            return Task.CompletedTask;
        };
        await Ask(Root, "POST /api/webhooks/farm/test");
        await Ask(Root, "POST /api/webhooks/nobody/test");
        await Ask(Ann, "POST /api/embed-tokens");
        await Ask(Ann, "POST /api/embed-tokens", """{"user":"bob"}""");
        await Ask(Ann, "POST /api/embed-tokens", """{"groups":["a"],"lifetimeMs":0}""");
        await Ask(Ann, "POST /api/embed-tokens", """{"lifetimeMs":"x","roles":[]}""");
        await using var listener = await service.ListenAsync(Ann);
        transcript.Note((await FrameAsync(listener, "position")).ToString());
        var id = Reply(await Ask(Root, "POST /api/approvals", """{"title":"t","approvers":["user:ann@company.com"],"notifyChannels":[]}""")).String("id");
        transcript.Note((await FrameAsync(listener, "id")).ToString());
        await Ask(Root, $"GET /api/approvals/{id}/receipt");
        await Ask(Ann, $"GET /embed/changes?since=0&of={id}");
        await Ask(Ann, "GET /embed/changes?since=x");
        await Ask(Ann, "GET /api/stream?since=x&z=1");
        await Ask(Ann, "GET /api/stream");
        await Ask(Ann, "GET /.well-known/jwks.json");

        transcript.ShouldMatchGoldenFile("service");
    }

    private Task<string> Ask(User user, string call, string? body = null, params (string, string)[] headers)
    {
        var client = service.NewClient(followsRedirects: false);
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", user.Token);
        return transcript.AskAsync(client, user.Name, call, body, headers);
    }

    private static async Task<JsonElement> FrameAsync(StreamListener listener, string member)
    {
        while (await listener.NextAsync() is { } frame)
        {
            if (frame.TryGetProperty(member, out _))
                return frame;
        }

        throw new InvalidOperationException("The stream ended.");
    }

    private static Reply Reply(string text) => new(200, text);
}
