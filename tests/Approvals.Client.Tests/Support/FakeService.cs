using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Logging;

namespace Approvals.Client.Tests.Support;

/// <summary>
/// A fake service on loopback that answers by the contract, except for the requests for which a test has planned a <see cref="Misbehaviour"/>.
/// </summary>
internal sealed class FakeService : IAsyncDisposable
{
    private readonly WebApplication app;
    private readonly ConcurrentDictionary<string, JsonObject> approvals = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, string> created = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, TaskCompletionSource> decisions = new(StringComparer.Ordinal);

    /// <summary>The ids of the approvals that count no more.</summary>
    private readonly ConcurrentDictionary<string, bool> expired = new(StringComparer.Ordinal);

    private FakeService(WebApplication app)
    {
        this.app = app;
        app.UseWebSockets();
        app.Run(HandleAsync);
    }

    public ConcurrentQueue<SeenRequest> Requests { get; } = new();

    /// <summary>The requests whose answers are sent.</summary>
    public ConcurrentQueue<SeenRequest> Answered { get; } = new();

    /// <summary>Each planned misbehaviour is used for one request, in order.</summary>
    public ConcurrentQueue<Misbehaviour> PlannedMisbehaviours { get; } = new();

    /// <summary>Fixed answers by path and query, for every method.</summary>
    public ConcurrentDictionary<string, JsonNode> FixedAnswers { get; } = new(StringComparer.Ordinal);

    public FakeStream Stream { get; } = new();

    public Uri Address => new(app.Urls.First() + "/");

    public int Created => approvals.Count;

    public static async Task<FakeService> StartAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, listen => listen.Protocols = HttpProtocols.Http1));
        var service = new FakeService(builder.Build());
        await service.app.StartAsync();
        return service;
    }

    public ApprovalsClient Client(ApprovalsClientOptions? options = null) =>
        new(new HttpClient { BaseAddress = Address }, options ?? new ApprovalsClientOptions { BaseDelay = TimeSpan.FromMilliseconds(1), PollWait = TimeSpan.FromMinutes(1) });

    public void Decide(Guid id, string outcome, string? reason = null, Guid? supersededBy = null)
    {
        var decided = Some.Decided(approvals[id.ToString()], outcome, reason);
        if (expired.ContainsKey(id.ToString()))
            decided["effectiveStatus"] = "expired";
        if (supersededBy is not null)
            (decided["decision"]!["cause"], decided["decision"]!["supersededBy"]) = ("superseded", supersededBy);
        approvals[id.ToString()] = decided;
        SignalOf(id.ToString()).TrySetResult();
        Stream.Publish(id);
    }

    /// <summary>Approves a request whose approval counts no more when the client asks for it again.</summary>
    public void ApproveUntil(Guid id, DateTimeOffset end)
    {
        approvals[id.ToString()]["validUntil"] = end;
        expired[id.ToString()] = true;
        Decide(id, "approved");
    }

    /// <summary>
    /// Completes when the requests so far satisfy the condition; throws <see cref="TimeoutException"/> when they never do.
    /// </summary>
    public Task SeenAsync(Func<IReadOnlyCollection<SeenRequest>, bool> condition) => WaitAsync(Requests, condition);

    /// <summary>The same for the requests whose answers are sent, so that what the test does next does not change these answers.</summary>
    public Task AnsweredAsync(Func<IReadOnlyCollection<SeenRequest>, bool> condition) => WaitAsync(Answered, condition);

    /// <summary>The approval that somebody waits for.</summary>
    /// <param name="but">Approvals that somebody waited for before.</param>
    public async Task<Guid> PolledApprovalAsync(params Guid[] but)
    {
        await SeenAsync(requests => requests.Any(IsPoll));
        return IdOf(Requests.First(IsPoll));

        bool IsPoll(SeenRequest request) => request.Path.EndsWith("/decision", StringComparison.Ordinal) && !but.Contains(IdOf(request));

        static Guid IdOf(SeenRequest request) => Guid.Parse(request.Path.Split('/')[3]);
    }

    private static Task WaitAsync(ConcurrentQueue<SeenRequest> requests, Func<IReadOnlyCollection<SeenRequest>, bool> condition) =>
        Eventually.Async(() => condition(requests), TimeSpan.FromSeconds(60), because: "the expected requests did not come");

    public async ValueTask DisposeAsync() => await app.DisposeAsync();

    private async Task HandleAsync(HttpContext context)
    {
        using var reader = new StreamReader(context.Request.Body);
        var body = await reader.ReadToEndAsync();
        var path = context.Request.Path.Value!;
        var seen = new SeenRequest(context.Request.Method, path, context.Request.QueryString.Value!, body, context.Request.Headers.ToDictionary(header => header.Key, header => header.Value.ToString(), StringComparer.OrdinalIgnoreCase));
        Requests.Enqueue(seen);
        await AnswerAsync(context, path, body);
        Answered.Enqueue(seen);
    }

    private async Task AnswerAsync(HttpContext context, string path, string body)
    {
        var misbehaviour = PlannedMisbehaviours.TryDequeue(out var planned) ? planned : Support.Misbehaviour.None;
        if (misbehaviour.Before)
        {
            await misbehaviour.DoAsync(context);
            return;
        }

        if (context.WebSockets.IsWebSocketRequest)
        {
            await Stream.ServeAsync(context);
            return;
        }

        var (status, answer) = await FindAnswerAsync(context, path, body);
        if (misbehaviour != Support.Misbehaviour.None)
        {
            await misbehaviour.DoAsync(context);
            return;
        }

        context.Response.StatusCode = status;
        if (answer is not null)
        {
            context.Response.ContentType = status < 400 ? "application/json" : "application/problem+json";
            await context.Response.WriteAsync(answer.ToJsonString());
        }
    }

    private async Task<(int Status, JsonNode? Answer)> FindAnswerAsync(HttpContext context, string path, string body)
    {
        if (FixedAnswers.TryGetValue(path + context.Request.QueryString.Value, out var canned))
            return (200, canned);
        if (context.Request.Method == "POST" && path == "/api/approvals")
            return Create(context, body);
        if (path == "/embed/changes")
            return (200, await Stream.PollAsync(context));
        var parts = path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        if (parts.Length < 3 || !approvals.TryGetValue(parts[2], out var approval))
            return (404, Some.Problem(404, "not-found", "There is no such approval."));
        var action = parts.ElementAtOrDefault(3);
        return action switch
        {
            "decision" => await DecisionAsync(context, parts[2]),
            "start" => Start(context, approval),
            "remind" => (202, null),
            "comments" => (201, approval),
            _ => (200, approval),
        };
    }

    private static (int Status, JsonNode? Answer) Start(HttpContext context, JsonObject approval)
    {
        var (status, code) = (string?)approval["effectiveStatus"] switch
        {
            "approved" => (200, null),
            "pending" => (408, "not-decided"),
            "expired" => (410, "expired"),
            _ => (409, "not-approved"),
        };
        if (code is null)
        {
            context.Response.Headers["Approval-Status"] = "approved";
            return (status, approval);
        }

        var problem = Some.Problem(status, code, "The action must not start.");
        problem["approval"] = approval.DeepClone();
        return (status, problem);
    }

    private (int Status, JsonNode? Answer) Create(HttpContext context, string body)
    {
        var key = context.Request.Headers["Idempotency-Key"].ToString();
        if (key.Length > 0 && created.TryGetValue(key, out var before))
        {
            if (!expired.ContainsKey(before))
                return (200, approvals[before]);
            if (context.Request.Query.ContainsKey("untilCollected"))
                created.TryRemove(key, out _);
            return (409, Some.Problem(409, "expired", "The approval has expired."));
        }

        var approval = Some.Pending(JsonNode.Parse(body)!.AsObject());
        var id = approval["id"]!.GetValue<string>();
        approvals[id] = approval;
        if (key.Length > 0)
            created[key] = id;
        return (201, approval);
    }

    private async Task<(int Status, JsonNode? Answer)> DecisionAsync(HttpContext context, string id)
    {
        var wait = TimeSpan.FromSeconds(context.Request.Query["wait"] is [{ } seconds] ? int.Parse(seconds, System.Globalization.CultureInfo.InvariantCulture) : 0);
        try
        {
            await SignalOf(id).Task.WaitAsync(wait, context.RequestAborted);
            return (200, approvals[id]);
        }
        catch (TimeoutException)
        {
            return (204, null);
        }
    }

    private TaskCompletionSource SignalOf(string id) =>
        decisions.GetOrAdd(id, _ => new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
}
