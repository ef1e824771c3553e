using Approvals.Domain.Principals;

namespace Approvals.Channels;

/// <summary>The webhooks of a chat service: one for each group that has its own, and a shared one for all other recipients.</summary>
/// <param name="sharedName">The destination that stands for the shared webhook. The destination of a group's webhook is the name of the group.</param>
public sealed class ChatWebhooks(string sharedName, Uri? shared, IReadOnlyDictionary<Principal, Uri>? groups = null)
{
    public static SendResult Removed { get; } = new SendResult.GiveUp("The webhook is no longer configured.");

    /// <summary>The webhooks with the group that names them; the shared webhook has no group. Each URL appears once, so each channel gets a message once.</summary>
    public IReadOnlyList<(Principal? Group, Uri Url)> All { get; } =
    [
        .. (groups?.OrderBy(group => group.Key.Text, StringComparer.Ordinal).Select(group => ((Principal?)group.Key, Url: group.Value)) ?? [])
            .Prepend((null, Url: shared!)).Where(webhook => webhook.Url is not null).DistinctBy(webhook => webhook.Url.AbsoluteUri, StringComparer.Ordinal),
    ];

    public bool IsConfigured => All.Count > 0;

    public IReadOnlyList<string> DestinationsOf(Recipient recipient)
    {
        var url = (recipient.Principal is { } principal ? groups?.GetValueOrDefault(principal) : null) ?? shared;
        return recipient.Endpoint is null && url is not null ? [NameOf(All.First(webhook => webhook.Url.AbsoluteUri == url.AbsoluteUri).Group)] : [];
    }

    /// <summary>Returns null if the webhook was removed from the settings after the message was planned.</summary>
    public Uri? UrlOf(string destination) =>
        Principal.TryParse(destination, out var group) && group.Kind == PrincipalKind.Group ? groups?.GetValueOrDefault(group) : shared;

    private string NameOf(Principal? group) => group?.Text ?? sharedName;
}
