using Approvals.Application.People;
using Approvals.Application.Setup;

namespace Approvals.Web.Setup;

/// <param name="Channels">The configured channels that reach people outside this application.</param>
/// <param name="Url">The URL at which the CLI reaches the server.</param>
public sealed record ChecklistModel(SetupProgress Progress, IReadOnlyList<string> Channels, string Url)
{
    public required TeamLogins People { get; init; }

    /// <summary>True if only this machine can use the URL.</summary>
    public bool IsLoopback => new Uri(Url).IsLoopback;

    /// <summary>Null until a policy lists a service.</summary>
    public Pipeline? Pipeline { get; init; }

    /// <summary>The groups that can receive the test request.</summary>
    public IReadOnlyList<KnownGroup> Groups { get; init; } = [];

    /// <summary>The channels of a request that names none.</summary>
    public IReadOnlyList<string> DefaultChannels { get; init; } = [];
}
