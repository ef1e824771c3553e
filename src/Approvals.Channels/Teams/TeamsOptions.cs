using Approvals.Domain.Principals;

namespace Approvals.Channels.Teams;

/// <summary>The section <c>Channels:Teams</c>.</summary>
public sealed class TeamsOptions
{
    /// <summary>The address that the Teams workflow "When a Teams webhook request is received" shows.</summary>
    public Uri? WebhookUrl { get; init; }

    /// <summary>The shared webhook together with the webhooks of groups.</summary>
    public ChatWebhooks Webhooks(IReadOnlyDictionary<Principal, Uri>? groups = null) => new("workflow", WebhookUrl, groups);
}
