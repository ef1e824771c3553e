using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Approvals.Channels.Minimal;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;

namespace Approvals.Channels.Discord;

/// <summary>Posts to Discord channels through their webhooks. It edits the messages that asked for a vote when the approval changes or is decided.</summary>
public sealed class DiscordChannel(ChatWebhooks webhooks, TemplateStore templates, PublicLinks links, IHttpClientFactory http, TimeProvider time) : IChannel
{
    /// <summary>The most items of a digest, because Discord accepts at most 25 fields and 6000 characters in a message.</summary>
    private const int MaxItems = 10;

    /// <summary>How many messages about an approval are corrected, the newest ones, because Discord limits the rate of edits.</summary>
    private const int MaxCorrected = 5;

    private readonly HttpClient client = http.CreateChannelClient();

    public string Name => DiscordChannelType.ChannelName;

    public bool CorrectsMessages => true;

    public IReadOnlyList<string> DestinationsOf(Recipient recipient) => webhooks.DestinationsOf(recipient);

    public string? AddressOf(string destination) => webhooks.UrlOf(destination)?.AbsoluteUri;

    /// <summary>
    /// Sends the message. Its reference contains the ids of all messages that ask for a vote, separated by commas, because a reminder and the first
    /// message both ask for it.
    /// </summary>
    public async Task<SendResult> SendAsync(OutgoingMessage message, CancellationToken cancellationToken)
    {
        if (webhooks.UrlOf(message.Destination) is not { } url)
            return ChatWebhooks.Removed;
        var webhook = new DiscordWebhook(url, links.Domain, client, time);
        var asking = message.Reference?.Split(',') ?? [];
        if (message.UpdateOnly)
            return await CorrectAsync(webhook, asking, message, cancellationToken) ?? new SendResult.Delivered(message.Reference);
        return await webhook.PostAsync(Write(message, cancellationToken), cancellationToken) switch
        {
            SendResult.Delivered { Reference: { } posted } when IsOutdatedByDecision(message) =>
                new SendResult.Delivered(string.Join(',', asking.Append(posted).TakeLast(MaxCorrected))),
            SendResult.Delivered => new SendResult.Delivered(message.Reference),
            var failure => failure,
        };
    }

    /// <returns>Null when all messages show the present state; otherwise a failure, if possible one after which a retry may help.</returns>
    private async Task<SendResult?> CorrectAsync(DiscordWebhook webhook, string[] asking, OutgoingMessage message, CancellationToken cancellationToken)
    {
        SendResult? failure = null;
        var present = message.Approval switch
        {
            Approval.Decided => message with { Template = MessageTemplates.Decided },
            { Ready: not null } => message with { Template = MessageTemplates.Progress, Event = NotificationKind.Held },
            _ => message with { Template = MessageTemplates.Requested },
        };
        foreach (var id in asking)
        {
            var result = await webhook.EditAsync(id, Write(present with { Digest = [] }, cancellationToken), cancellationToken);
            if (result is not SendResult.Delivered)
                failure = failure as SendResult.TryLater ?? result;
        }

        return failure;
    }

    /// <summary>
    /// True for messages that ask for a vote, because that is wrong after the decision. Messages about earlier events stay correct.
    /// </summary>
    private static bool IsOutdatedByDecision(OutgoingMessage message) =>
        message.Template is MessageTemplates.Requested or MessageTemplates.Reminder or MessageTemplates.Escalated;

    private JsonObject WriteFull(OutgoingMessage message, CancellationToken cancellationToken) => ArtifactLimit.For(Name).Fit(
        limit => JsonNode.Parse(templates.Render(
            DiscordChannelType.Json, message.Template, MessageModel.Of(
                message, links.Approval, mostItems: limit.ItemsOf(MaxItems), limit: limit, cancellationToken: cancellationToken)))!
            .AsObject(),
        DiscordMessageSize.Fits);

    private JsonObject Write(OutgoingMessage message, CancellationToken cancellationToken)
    {
        var body = MinimalMessage.Render(message, links, DiscordMinimalMessage.Write, () => WriteFull(message, cancellationToken));
        // Because an operator can replace the templates, we forbid mentions here and not in a template.
        body["allowed_mentions"] = new JsonObject { ["parse"] = new JsonArray() };
        foreach (var embed in (body["embeds"] as JsonArray ?? []).OfType<JsonObject>())
        {
            // Discord refuses the whole message because of an address that it does not take, so people get the address as text.
            if (embed["url"] is JsonValue url && !IsAccepted(url.ToString()) && embed.Remove("url"))
                body["content"] = $"{body["content"]}\n{url}".Trim();
        }

        return body;
    }

    /// <summary>Whether an embed may link to the address. The host must have a dot, as full names and IPv4 addresses have.</summary>
    private static bool IsAccepted(string url) =>
        Uri.TryCreate(url, UriKind.Absolute, out var address) && address.HostNameType != UriHostNameType.IPv6 && address.Host.TrimEnd('.').Contains('.', StringComparison.Ordinal);
}

/// <summary>The two calls of Discord's API that need only a webhook and no bot: post a message and edit it.</summary>
/// <param name="address">The address with the id and the token of the webhook, and optionally a thread.</param>
/// <param name="site">The domain of this service for the User-Agent header, because Discord refuses callers without a valid one.</param>
internal sealed class DiscordWebhook(Uri address, string site, HttpClient client, TimeProvider time)
{
    private const int UnknownMessage = 10008;

    /// <returns>The result; <see cref="SendResult.Delivered"/> has the id of the message as its reference.</returns>
    public async Task<SendResult> PostAsync(JsonObject message, CancellationToken cancellationToken)
    {
        // Without wait=true Discord answers before the message exists, and the response has no id.
        var (result, answer) = await SendAsync(HttpMethod.Post, AddressOf("", "wait=true"), message, cancellationToken);
        return result is SendResult.Delivered ? new SendResult.Delivered(answer?.Id) : result;
    }

    /// <returns>The result. A message that somebody has deleted counts as delivered, because there is nothing left to correct.</returns>
    public async Task<SendResult> EditAsync(string id, JsonObject message, CancellationToken cancellationToken)
    {
        var (result, answer) = await SendAsync(HttpMethod.Patch, AddressOf("/messages/" + id, ""), message, cancellationToken);
        return answer?.Code == UnknownMessage ? new SendResult.Delivered() : result;
    }

    private async Task<(SendResult Result, DiscordAnswer? Answer)> SendAsync(HttpMethod method, Uri to, JsonObject message, CancellationToken cancellationToken)
    {
        using var request = new HttpRequestMessage(method, to) { Content = JsonContent.Create(message) };
        request.Headers.TryAddWithoutValidation("User-Agent", $"DiscordBot (https://{site}, 1)");
        using var response = await client.SendAsync(request, cancellationToken);
        var answer = await AnswerOf(response, cancellationToken);
        var delay = answer?.RetryAfter is > 0 and < int.MaxValue and var seconds ? TimeSpan.FromSeconds(seconds) : HttpRetry.DelayOf(response, time.GetUtcNow());
        return (DiscordStatusClassifier.Classify((int)response.StatusCode, answer?.Code, delay), answer);
    }

    private Uri AddressOf(string path, string query)
    {
        var own = address.Query.TrimStart('?');
        return new UriBuilder(address) { Path = address.AbsolutePath.TrimEnd('/') + path, Query = string.Join('&', new[] { own, query }.Where(part => part.Length > 0)) }.Uri;
    }

    /// <returns>Null when the body is not JSON, such as the error page of a proxy.</returns>
    private static async Task<DiscordAnswer?> AnswerOf(HttpResponseMessage response, CancellationToken cancellationToken)
    {
        try
        {
            return await response.Content.ReadFromJsonAsync<DiscordAnswer>(cancellationToken);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    /// <param name="Id">The id of the message.</param>
    /// <param name="Code">Discord's error code.</param>
    /// <param name="RetryAfter">Seconds to wait.</param>
    private sealed record DiscordAnswer(
        [property: JsonPropertyName("id")] string? Id, [property: JsonPropertyName("code")] int? Code, [property: JsonPropertyName("retry_after")] double? RetryAfter);
}
