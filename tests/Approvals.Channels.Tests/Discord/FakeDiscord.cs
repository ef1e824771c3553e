using System.Collections.Concurrent;
using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Channels.Tests.Support;
using Microsoft.AspNetCore.Http;

namespace Approvals.Channels.Tests.Discord;

/// <summary>
/// A fake of Discord's API for incoming webhooks, which enforces the rules of the reference: methods, addresses, headers and lengths of texts.
/// </summary>
internal sealed partial class FakeDiscord : IAsyncDisposable
{
    private const string Webhook = "/api/webhooks/1100000000000000001/secret-token";

    private readonly Receiver receiver;
    private long lastId = 1_200_000_000_000_000_000;

    private FakeDiscord(Receiver receiver) => this.receiver = receiver;

    public Uri WebhookUrl => new(receiver.Url, Webhook);

    /// <summary>The current content of the messages, by id.</summary>
    public ConcurrentDictionary<string, JsonElement> Messages { get; } = new(StringComparer.Ordinal);

    /// <summary>The method and the query of each call.</summary>
    public ConcurrentQueue<string> Calls { get; } = new();

    /// <summary>Calls that broke a rule of the reference.</summary>
    public ConcurrentQueue<string> Faults { get; } = new();

    /// <summary>While this is set, it is the answer to every call, and the call has no effect.</summary>
    public (int Status, string Body)? Failing { get; set; }

    /// <summary>The answers to edits of single messages, by id. Such an edit has no effect.</summary>
    public ConcurrentDictionary<string, (int Status, string Body)> Refusing { get; } = new(StringComparer.Ordinal);

    /// <summary>True for an archived thread. Its messages cannot be edited until a new message opens it again.</summary>
    public bool IsArchived { get; set; }

    public static async Task<FakeDiscord> StartAsync()
    {
        var discord = new FakeDiscord(await Receiver.StartAsync());
        discord.receiver.Answer = discord.AnswerAsync;
        return discord;
    }

    public async ValueTask DisposeAsync() => await receiver.DisposeAsync();

    private async Task AnswerAsync(HttpContext context)
    {
        var request = context.Request;
        Calls.Enqueue(request.Method + request.QueryString);
        var (status, answer) = Failing ?? Answer(request, context.Features.Get<Received>()!);
        context.Response.StatusCode = status;
        context.Response.ContentType = answer.StartsWith('{') ? "application/json" : "text/html";
        await context.Response.WriteAsync(answer);
    }

    private (int Status, string Answer) Answer(HttpRequest request, Received call)
    {
        if (!DiscordUserAgent().IsMatch(request.Headers.UserAgent.ToString()))
            return Fault("a caller that does not say who it is");
        if (request.ContentType != "application/json; charset=utf-8")
            return Fault($"content type {request.ContentType}");
        if (!call.Path.StartsWith(Webhook, StringComparison.Ordinal))
            return (404, """{"message":"Unknown Webhook","code":10015}""");
        var message = JsonElement.Parse(call.Text);
        if (DiscordRules.FaultIn(message) is { } fault)
            return Fault(fault);
        return (call.Method, call.Path[Webhook.Length..].Split('/')) switch
        {
            ("POST", [""]) => Post(request, message),
            ("PATCH", ["", "messages", var id]) => Edit(id, message),
            _ => Fault($"{call.Method} {call.Path}"),
        };
    }

    private (int Status, string Answer) Post(HttpRequest request, JsonElement message)
    {
        var id = Interlocked.Increment(ref lastId).ToString(CultureInfo.InvariantCulture);
        Messages[id] = message;
        IsArchived = false;
        return request.Query["wait"] == "true" ? (200, $$"""{"id":"{{id}}","type":0}""") : (204, "");
    }

    private (int Status, string Answer) Edit(string id, JsonElement message)
    {
        if (Refusing.TryGetValue(id, out var refusal))
            return refusal;
        if (IsArchived)
            return (400, """{"message":"Thread is archived","code":50083}""");
        if (!Messages.ContainsKey(id))
            return (404, """{"message":"Unknown Message","code":10008}""");
        Messages[id] = message;
        return (200, $$"""{"id":"{{id}}","type":0}""");
    }

    private (int Status, string Answer) Fault(string fault)
    {
        Faults.Enqueue(fault);
        return (400, """{"message":"Invalid Form Body","code":50035}""");
    }

    [GeneratedRegex(@"^DiscordBot \(\S+, \S+\)$", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex DiscordUserAgent();
}
