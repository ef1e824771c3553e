using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests.Conformance;

/// <summary>Stands between one consumer and the real server. It records the calls, and can hold or drop them.</summary>
internal sealed class TrialProxy(ConformanceServer server, Scenario scenario) : IAsyncDisposable
{
    private readonly ConcurrentQueue<ProxiedCall> calls = new();
    private readonly ConcurrentQueue<(string Id, bool IsSibling)> requests = new();
    private readonly TaskCompletionSource released = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private WebApplication? app;
    private volatile string? heldDecision;
    private volatile bool holdsCalls;
    private volatile bool isDown;
    private volatile bool losesStarts;

    /// <summary>The policy of every request, in a scenario with a freeze or a concurrency group.</summary>
    public string? Policy { get; init; }

    /// <summary>True to keep starts from waiting in the server, where a vote would use the approval before the scenario can act.</summary>
    public bool StopsBeforeUse { get; init; }

    /// <summary>True to drop the connection of a successful start, after the server has recorded it.</summary>
    public bool LosesStarts { get => losesStarts; set => losesStarts = value; }

    public string Url => app!.Urls.Single();

    public IReadOnlyCollection<ProxiedCall> Calls => calls;

    /// <summary>The requests that the consumer has created, oldest first.</summary>
    public IReadOnlyCollection<(string Id, bool IsSibling)> Requests => requests;

    public async Task StartAsync() => app = await FakeProxy.StartAsync(proxy => proxy.Run(HandleAsync));

    /// <summary>Holds the answers that reveal this request's decision, so that they are stale when they arrive, and its starts.</summary>
    public Task HoldDecisionAsync(string id)
    {
        heldDecision = id;
        return Eventually.Async(() => calls.All(call => !call.IsStart || call.IsHeld || call.HasEnded), because: "a start did not end");
    }

    /// <summary>Holds new calls before they reach the server.</summary>
    public void HoldCalls() => holdsCalls = true;

    public void Release() => released.TrySetResult();

    /// <summary>Drops the connection of every call that has not reached the server yet.</summary>
    public void GoDown() => isDown = true;

    public void ComeBack() => isDown = false;

    public ValueTask DisposeAsync() => app?.DisposeAsync() ?? ValueTask.CompletedTask;

    private async Task HandleAsync(HttpContext context)
    {
        var call = new ProxiedCall(context.Request.Method, context.Request.Path);
        calls.Enqueue(call);
        try
        {
            await PassAsync(context, call);
        }
        finally
        {
            call.HasEnded = true;
        }
    }

    private async Task PassAsync(HttpContext context, ProxiedCall call)
    {
        var body = await Relay.ReadBodyAsync(context);
        if (holdsCalls || (call.IsStart && heldDecision is { } id && call.IsAbout(id)))
            await HoldAsync(context, call);
        if (isDown)
        {
            Drop(context, call);
            return;
        }

        var query = call.IsStart && StopsBeforeUse ? QueryString.Empty : context.Request.QueryString;
        var url = server.Service.Url + context.Request.Path + query;
        // This is decided first, because a slow answer can be older than the step that the test takes meanwhile.
        var losesAnswer = losesStarts && call.IsStart;
        var answer = await Relay.SendAsync(server.Http, context, url, call.IsCreate ? WithTerms(body) : body);
        call.Answer = answer;
        if (call.IsCreate && answer.Status == StatusCodes.Status201Created)
        {
            var created = JsonElement.Parse(answer.Body).GetProperty("id").GetString()!;
            requests.Enqueue((created, Encoding.UTF8.GetString(body).Contains(Trial.Sibling, StringComparison.Ordinal)));
        }

        if (losesAnswer && answer.Status == StatusCodes.Status200OK)
        {
            Drop(context, call);
            return;
        }

        if (heldDecision is { } held && call.RevealsDecision(held))
            await HoldAsync(context, call);
        await answer.WriteAsync(context);
    }

    private static void Drop(HttpContext context, ProxiedCall call)
    {
        call.IsDropped = true;
        context.Abort();
    }

    private byte[] WithTerms(byte[] body) =>
        Policy is null ? RequestTerms.Apply(scenario, body) : RequestTerms.UnderPolicy(scenario, Policy, body);

    private Task HoldAsync(HttpContext context, ProxiedCall call)
    {
        call.IsHeld = true;
        return released.Task.WaitAsync(context.RequestAborted);
    }
}
