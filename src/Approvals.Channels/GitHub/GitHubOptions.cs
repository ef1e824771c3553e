using System.Collections.ObjectModel;
using Approvals.Domain.Principals;

namespace Approvals.Channels.GitHub;

/// <summary>The section <c>Integrations:GitHub</c>: the GitHub App as which the service answers deployments.</summary>
public sealed class GitHubOptions
{
    /// <summary>Stands for the name at GitHub in <see cref="Initiator"/>.</summary>
    public const string Login = "{login}";

    /// <summary>The id of the app, or its client id.</summary>
    public string? AppId { get; init; }

    /// <summary>An RSA key in PEM.</summary>
    public string? PrivateKey { get; init; }

    /// <summary>Null: calls of GitHub are refused, and the service fetches the events itself.</summary>
    public string? WebhookSecret { get; init; }

    /// <summary>The root of the REST API. On a server of one's own it is <c>https://HOST/api/v3</c>.</summary>
    public Uri BaseUrl { get; init; } = new("https://api.github.com/");

    /// <summary>The name with which people sign in to the service, made of their name at GitHub.</summary>
    public string Initiator { get; init; } = Login;

    /// <summary>Maps GitHub logins to user names, for users whose name does not follow the <see cref="Initiator"/> pattern.</summary>
    public IReadOnlyDictionary<string, Principal> Users { get; init; } = ReadOnlyDictionary<string, Principal>.Empty;

    /// <summary>The time between two looks for events that GitHub could not deliver.</summary>
    public TimeSpan SweepInterval { get; init; } = TimeSpan.FromMinutes(1);

    public bool IsConfigured => AppId is not null && PrivateKey is not null;
}
