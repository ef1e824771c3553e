using System.Collections.ObjectModel;
using Approvals.Domain.Principals;

namespace Approvals.Http.Authentication.Workloads;

/// <summary>One entry of <c>Auth:Workloads</c>: the OpenID tokens that may act as a service.</summary>
public sealed record WorkloadOptions
{
    /// <summary>The entry's place in the settings, such as <c>Auth:Workloads:0</c>.</summary>
    public required string Path { get; init; }

    /// <summary>The exact value of <c>iss</c>.</summary>
    public required string Issuer { get; init; }

    public required string Audience { get; init; }

    public required IReadOnlyList<ClaimPattern> Claims { get; init; }

    /// <summary>The claims that identify one run, together with the issuer.</summary>
    public required IReadOnlyList<ClaimName> SameRun { get; init; }

    /// <summary>True if <see cref="SameRun"/> is not set in the configuration.</summary>
    public bool HasDefaultRun { get; init; }

    public required Principal Service { get; init; }

    public InitiatorTemplate? Initiator { get; init; }

    /// <summary>The full path of the issuer's public keys. If it is null, they come from the issuer's discovery document.</summary>
    public string? JwksFile { get; init; }

    /// <summary>The setting <c>Integrations:GitHub:Users</c>, which applies to the tokens of GitHub Actions.</summary>
    public IReadOnlyDictionary<string, Principal> GitHubUsers { get; init; } = ReadOnlyDictionary<string, Principal>.Empty;
}
