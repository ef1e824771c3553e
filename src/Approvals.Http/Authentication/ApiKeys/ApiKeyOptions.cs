using Approvals.Application.Keys;
using Approvals.Domain.Principals;

namespace Approvals.Http.Authentication.ApiKeys;

/// <summary>An API key of the configuration. Only its digest is kept in memory.</summary>
public sealed class ApiKeyOptions
{
    public const string Prefix = ApiKeySecret.Prefix;
    public const int MinLength = 20;

    public required byte[] Digest { get; init; }

    public required Principal Self { get; init; }

    public required IReadOnlyList<Principal> Groups { get; init; }

    public required Roles Roles { get; init; }

    /// <summary>Whether the holder, which is the server of another application, may say which person uses an embedded card.</summary>
    public bool Embeds { get; init; }
}
