using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Channels.Formatting;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Caching.Memory;

namespace Approvals.Channels.Slack;

/// <summary>
/// Finds the people of the workspace and their conversations. The results are cached for a while, because Slack has strict rate limits for these
/// calls.
/// </summary>
public sealed class SlackUserDirectory(SlackApi api, IMemoryCache known)
{
    /// <summary>The flags of Slack users who are not members of this workspace.</summary>
    private static readonly string[] NonMemberFlags =
        ["deleted", "is_bot", "is_workflow_bot", "is_stranger", "is_restricted", "is_ultra_restricted", "is_invited_user"];

    private static readonly TimeSpan ConversationLifetime = TimeSpan.FromHours(1);

    /// <summary>This is short, because the person's rights depend on the result.</summary>
    private static readonly TimeSpan PersonLifetime = TimeSpan.FromMinutes(1);

    /// <returns>Slack's id of the direct conversation with the person who has this mail address.</returns>
    /// <exception cref="SlackException">Nobody has this address, or Slack refused the call.</exception>
    public Task<string> ConversationWithAsync(string email, CancellationToken cancellationToken) => CacheAsync("dm:" + email, ConversationLifetime, async () =>
    {
        var found = await api.GetAsync("users.lookupByEmail", "email", email, cancellationToken);
        var user = found.GetProperty("user").GetProperty("id").GetString()!;
        var opened = await api.PostAsync("conversations.open", new JsonObject { ["users"] = user }, cancellationToken);
        return opened.GetProperty("channel").GetProperty("id").GetString()!;
    });

    /// <summary>
    /// The person behind a Slack user, identified by the mail address that the workspace confirmed. Null for people of another workspace in a shared
    /// channel, because the administrators of another company can give them any address. Null also for guests, who may see only some channels and are
    /// not members, for bots, and for people who have left.
    /// </summary>
    /// <exception cref="SlackException">Slack refused the call.</exception>
    public Task<Principal?> PersonAsync(string user, CancellationToken cancellationToken) => CacheAsync("user:" + user, PersonLifetime, async () =>
    {
        var own = await TeamAsync(cancellationToken);
        var found = (await api.GetAsync("users.info", "user", user, cancellationToken)).GetProperty("user");
        if (!own.Has(found) || NonMemberFlags.Any(flag => IsSet(found, flag)) || IsUnconfirmed(found))
            return null;
        var email = found.TryGetProperty("profile", out var profile) ? TextOf(profile, "email") : null;
        return email is not null && MailAddresses.IsAddress(email) && Principal.TryParse("user:" + email, out var person) ? person : null;
    });

    private Task<Workspace> TeamAsync(CancellationToken cancellationToken) => CacheAsync("team", ConversationLifetime, async () =>
    {
        var own = await api.PostAsync("auth.test", [], cancellationToken);
        return new Workspace(TextOf(own, "team_id"), TextOf(own, "enterprise_id"), IsSet(own, "is_enterprise_install"));
    });

    private async Task<T> CacheAsync<T>(string name, TimeSpan lifetime, Func<Task<T>> load)
    {
        var key = (nameof(SlackUserDirectory), name);
        if (known.TryGetValue(key, out T? value))
            return value!;
        value = await load();
        return known.Set(key, value, new MemoryCacheEntryOptions { AbsoluteExpirationRelativeToNow = lifetime, Size = 1 });
    }

    private static bool IsUnconfirmed(JsonElement user) =>
        user.TryGetProperty("is_email_confirmed", out var confirmed) && confirmed.ValueKind == JsonValueKind.False;

    private static bool IsSet(JsonElement user, string flag) => user.TryGetProperty(flag, out var value) && value.ValueKind == JsonValueKind.True;

    private static string? TextOf(JsonElement from, string name) =>
        from.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? SafeText.Line(value.GetString()!) : null;

    /// <summary>
    /// Where the app is installed: in a workspace, or in a whole organisation of an Enterprise Grid. There a person can belong to several workspaces, and
    /// <c>team_id</c> may be the id of another one or of the organisation. Then we look for this workspace in the person's list. An app of the whole
    /// organisation takes the members of all its workspaces.
    /// </summary>
    private sealed record Workspace(string? Team, string? Enterprise, bool IsOrganisation)
    {
        public bool Has(JsonElement user)
        {
            if (Team is not null && TextOf(user, "team_id") == Team)
                return true;
            return Enterprise is not null
                && user.TryGetProperty("enterprise_user", out var member) && member.ValueKind == JsonValueKind.Object
                && TextOf(member, "enterprise_id") == Enterprise
                && (IsOrganisation
                    || member.TryGetProperty("teams", out var teams) && teams.ValueKind == JsonValueKind.Array
                        && teams.EnumerateArray().Any(team => team.ValueKind == JsonValueKind.String && team.GetString() == Team));
        }
    }
}
