using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.Health;

namespace Approvals.Channels.Slack;

/// <summary>Checks the bot token and the incoming webhook for <c>doctor</c>.</summary>
internal static class SlackChecks
{
    public static IEnumerable<ChannelCheck> Of(ChannelCheckContext context)
    {
        var options = context.Options.Slack;
        var slack = new SlackApi(options, context.Http);
        if (options.BotToken is not null)
        {
            const string Remedy = "check Channels:Slack:BotToken and the scopes of the Slack app";
            yield return new ChannelCheck("slack", "slack", Remedy, token => CheckTokenAsync(slack, context, token));
        }

        if (options.WebhookUrl is not null)
        {
            const string Remedy = "create a new incoming webhook in Slack and update Channels:Slack:WebhookUrl";
            yield return new ChannelCheck("slack-webhook", "slack webhook", Remedy, token => CheckWebhookAsync(slack, token));
        }
    }

    private static async Task<IReadOnlyList<CheckResult>> CheckTokenAsync(
        SlackApi slack, ChannelCheckContext context, CancellationToken cancellationToken)
    {
        var self = await slack.PostAsync("auth.test", new JsonObject(), cancellationToken);
        await CheckScopesAsync(slack, cancellationToken);
        if (self.TryGetProperty("is_enterprise_install", out var isOrganization) && isOrganization.ValueKind == JsonValueKind.True)
            RequireChannelIds(context.Options);
        var workspace = self.TryGetProperty("team", out var team) ? $" for {team}" : "";
        var ready = CheckResult.Ok($"the token is valid{workspace}");
        if (context.SendTo is null || context.SendsToEmailAddress)
            return [ready];
        await slack.PostAsync("chat.postMessage", TestMessageTo(context.SendTo), cancellationToken);
        return [ready, CheckResult.Ok($"sent to {context.SendTo}")];
    }

    private static void RequireChannelIds(ChannelsOptions options)
    {
        var channels = options.Groups.Values.SelectMany(group => group.AddressesOn(SlackChannelType.ChannelName));
        var named = channels.Append(options.Slack.Channel).Where(channel => channel?.StartsWith('#') == true);
        var names = string.Join(", ", named.Distinct(StringComparer.Ordinal));
        if (names.Length > 0)
        {
            throw new InvalidOperationException(
                $"the app is installed organization-wide, so use channel IDs, such as C0123456789, instead of {names}");
        }
    }

    /// <summary>Calls each method for a user who does not exist. Slack checks the scope first, so any other error proves it.</summary>
    private static async Task CheckScopesAsync(SlackApi slack, CancellationToken cancellationToken)
    {
        const string Nobody = "U00000000";
        var update = TestMessageTo(Nobody);
        update["ts"] = "1.000000";
        foreach (var (scope, call) in new (string, Func<Task<JsonElement>>)[]
        {
            ("users:read", () => slack.GetAsync("users.info", "user", Nobody, cancellationToken)),
            ("users:read.email", () => slack.GetAsync("users.lookupByEmail", "email", "nobody@approvals.invalid", cancellationToken)),
            ("im:write", () => slack.PostAsync("conversations.open", new JsonObject { ["users"] = Nobody }, cancellationToken)),
            ("chat:write", () => slack.PostAsync("chat.update", update, cancellationToken)),
        })
        {
            try
            {
                await call();
            }
            catch (SlackException refused) when (refused.Error == "missing_scope")
            {
                throw new InvalidOperationException($"the app is missing the {scope} scope", refused);
            }
            catch (SlackException)
            {
                // The user or the message does not exist.
            }
        }
    }

    /// <summary>Posts an empty message, which Slack refuses without displaying it. The error shows whether the webhook exists.</summary>
    private static async Task<IReadOnlyList<CheckResult>> CheckWebhookAsync(SlackApi slack, CancellationToken cancellationToken)
    {
        try
        {
            await slack.PostToWebhookAsync("{}", cancellationToken);
        }
        catch (SlackException refused) when (refused.Error is "no_text" or "invalid_payload" or "missing_text_or_fallback_or_attachments")
        {
            return [CheckResult.Ok("exists")];
        }

        return [CheckResult.Warning("the URL is reachable, but the response does not look like it came from Slack")];
    }

    private static JsonObject TestMessageTo(string channel) =>
        new() { ["channel"] = channel, ["text"] = ChannelCheckContext.TestText, ["parse"] = "none", ["link_names"] = false };
}
