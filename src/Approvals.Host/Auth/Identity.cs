using System.Collections.Frozen;
using Approvals.Application.Keys;
using Approvals.Domain.People;
using Approvals.Domain.Principals;
using Approvals.Host.Auth.Sessions;
using Approvals.Host.Embed;

namespace Approvals.Host.Auth;

/// <summary>What a credential proves, independent of the channel through which it came.</summary>
/// <param name="Roles">Those that the credential says, until <see cref="CallerMiddleware"/> has added those of <see cref="RoleGrants"/>.</param>
public sealed record Identity(Principal Self, FrozenSet<Principal> Groups, Roles Roles)
{
    /// <summary>When the credential expires; null: never.</summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>
    /// When the credential was issued. This decides which credential of a person is the newest. Null: the credential does not say it.
    /// </summary>
    public DateTimeOffset? AsOf { get; init; }

    /// <summary>Whether the identity comes from a session cookie.</summary>
    public bool IsSession { get; init; }

    /// <summary>The session of the cookie, or of the cookie with which the token was requested. The credential ends with it. Null: there is none.</summary>
    public Guid? SessionId { get; init; }

    /// <summary>
    /// Since when the holder has had the credential: a cookie since the beginning of its session, however often it was renewed. Null: the credential does not
    /// say it.
    /// </summary>
    public DateTimeOffset? IssuedAt => SessionId is { } session ? Session.BeganAt(session) : AsOf;

    /// <summary>What the credential says about groups.</summary>
    public ShownGroups ShownGroups { get; init; }

    /// <summary>False when the credential does not say that the person has left any group.</summary>
    public bool ShowsGroups => ShownGroups == ShownGroups.All;

    /// <inheritdoc cref="Caller.Claimed"/>
    public ClaimedGroups? Claimed { get; init; }

    /// <summary>Groups in the credential that are ignored, because no principal can have such a name.</summary>
    public IReadOnlyList<string> DroppedGroups { get; init; } = [];

    /// <summary>Set when the credential allows only a few calls.</summary>
    public EmbedScope? Scope { get; init; }

    /// <summary>The id of the API key in the database, which may be revoked; null for all other credentials.</summary>
    public Guid? KeyId { get; init; }

    /// <summary>What the key says about the agent that uses it; null for all other callers.</summary>
    public AgentProfile? Agent { get; init; }

    /// <summary>Who the person is, whatever name they have. Null: the credential says only the name, which is then the person.</summary>
    public ShownPerson? Shown { get; init; }

    /// <summary>The <see cref="Person.Id"/>, once the person was looked up; null before, and if only the name is known.</summary>
    public Guid? PersonId { get; init; }

    /// <summary>Whether the operator trusts the holder to say which person uses its pages.</summary>
    public bool MayEmbed { get; init; }

    public Caller ToCaller(Channel channel, string? address) => new(Self, Groups, Roles, channel) { Address = address, ShownGroups = ShownGroups, Claimed = Claimed };
}
