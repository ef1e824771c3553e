using System.Net;
using System.Text;
using System.Text.Json.Nodes;

namespace Approvals.Cli.Tests.Support;

/// <summary>Answers requests by method and path, and records them.</summary>
internal sealed class FakeService : HttpMessageHandler
{
    public const string Id = "0199aaaa-0000-7000-8000-000000000001";

    /// <summary>The reads that accompany <c>show</c> and <c>approve</c>, for tests that are not about them.</summary>
    private static readonly Dictionary<string, string> DefaultAnswers = new(StringComparer.Ordinal)
    {
        [$"GET /api/approvals/{Id}/content"] = """{"warnings":[],"values":[],"artifacts":[]}""",
        [$"GET /api/approvals/{Id}/vote-warning"] = """{"warning":null,"claimWarnings":[],"note":null,"notices":[]}""",
    };

    private readonly Dictionary<string, Queue<(HttpStatusCode Status, string Body, string Type)>> answers = new(StringComparer.Ordinal);

    /// <summary>The approved request that a create or a wait has returned. Later reads return it too.</summary>
    private string? approved;

    public List<Call> Calls { get; } = [];

    /// <summary>The Retry-After header of every answer. The client does not retry if the delay is longer than a minute.</summary>
    public TimeSpan? RetryAfter { get; init; }

    /// <summary>The effective status of an approved request when it is read again.</summary>
    public string CurrentStatus { get; init; } = "approved";

    /// <summary>Runs before a call is answered.</summary>
    public Func<string, Task> Before { get; set; } = _ => Task.CompletedTask;

    /// <param name="call">Method and path, such as <c>GET /api/cluster</c>. The last answer of a call is repeated.</param>
    /// <param name="body">With a status of 3xx where the answer leads.</param>
    public FakeService On(string call, string body, HttpStatusCode status = HttpStatusCode.OK, string type = "application/json")
    {
        if (!answers.TryGetValue(call, out var queue))
            answers[call] = queue = new();
        queue.Enqueue((status, body, type));
        return this;
    }

    public FakeService Refuse(string call, HttpStatusCode status, string code, string detail) =>
        On(call, new JsonObject { ["status"] = (int)status, ["code"] = code, ["detail"] = detail }.ToJsonString(), status, "application/problem+json");

    public bool Has(string call)
    {
        lock (Calls)
            return Calls.Exists(one => one.Line.StartsWith(call, StringComparison.Ordinal));
    }

    /// <summary>An approval as the service answers it.</summary>
    public static string Approval(string status = "pending", string cause = "votes", string title = "Deploy 4711", string inputs = "[]") => $$"""
        {"id":"{{Id}}","version":1,"revision":1,"status":"{{status}}","effectiveStatus":"{{status}}","attempts":0,"deployment":null,
        "title":"{{title}}","description":null,"context":{"build":4711},"contextHash":"sha256:00",
        "requester":"service:ci","approvers":["group:ops"],"progress":{"approved":0,"required":1,"waitingOn":["group:ops"]},"votes":[],"inputs":{{inputs}},"deadline":"2026-01-31T10:00:00.000Z",
        "decision":{{(status == "pending" ? "null" : $$"""{"outcome":"{{status}}","cause":"{{cause}}","by":["user:ann"],"reason":"Tests are red.","inputs":null,"at":"2026-01-31T09:00:00.000Z"}""")}},
        "createdAt":"2026-01-31T09:00:00.000Z","updatedAt":"2026-01-31T09:00:00.000Z","fieldOfTomorrow":1.50}
        """.ReplaceLineEndings("");

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var sent = request.Content is null ? "" : await request.Content.ReadAsStringAsync(cancellationToken);
        var key = request.Headers.TryGetValues("Idempotency-Key", out var keys) ? keys.Single() : null;
        lock (Calls)
            Calls.Add(new Call($"{request.Method} {request.RequestUri!.PathAndQuery}", sent, request.Headers.Authorization?.ToString(), key));
        var call = $"{request.Method} {request.RequestUri!.AbsolutePath}";
        await Before(call);
        if (approved is not null && call == $"GET /api/approvals/{Id}")
            return new HttpResponseMessage(HttpStatusCode.OK) { Content = new StringContent(approved, Encoding.UTF8, "application/json") };
        if (call == $"POST /api/approvals/{Id}/start" && !answers.ContainsKey(call))
            AnswerStartLikeRead(call);
        if (!answers.ContainsKey(call) && DefaultAnswers.TryGetValue(call, out var usual))
            On(call, usual);
        if (!answers.TryGetValue(call, out var queue))
            throw new HttpRequestException($"Connection refused ({request.RequestUri.Authority})");
        var (status, body, type) = queue.Count > 1 ? queue.Dequeue() : queue.Peek();
        const string IsApproved = "\"effectiveStatus\":\"approved\"";
        if (call is "POST /api/approvals" or $"GET /api/approvals/{Id}/decision" && body.Contains(IsApproved, StringComparison.Ordinal))
            approved = body.Replace(IsApproved, $"\"effectiveStatus\":\"{CurrentStatus}\"", StringComparison.Ordinal);
        var answer = new HttpResponseMessage(status) { Content = status == HttpStatusCode.NoContent ? null : new StringContent(body, Encoding.UTF8, type) };
        if ((int)status is >= 300 and < 400)
            answer.Headers.Location = new Uri(body);
        if (status == HttpStatusCode.OK && call.EndsWith("/start", StringComparison.Ordinal))
            answer.Headers.Add("Approval-Status", "approved");
        answer.Headers.RetryAfter = RetryAfter is { } delay ? new(delay) : null;
        return answer;
    }

    /// <summary>A start that has no answer of its own agrees with a read of the approval.</summary>
    private void AnswerStartLikeRead(string call)
    {
        if ((approved ?? answers.GetValueOrDefault($"GET /api/approvals/{Id}")?.Peek().Body) is not { } read)
            return;
        var status = (string)JsonNode.Parse(read)!["effectiveStatus"]!;
        if (status == "approved")
            On(call, read);
        else
            Refuse(call, HttpStatusCode.Gone, status, "The approval is not valid.");
    }
}
