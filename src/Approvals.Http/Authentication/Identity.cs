using System.Collections.Frozen;
using Approvals.Application.Callers;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication.Embedding;
using Approvals.Http.Authentication.Personal;

namespace Approvals.Http.Authentication;

/// <summary>The credential of an HTTP request, as it was presented. For the caller's current groups and roles, use the <see cref="Caller"/>.</summary>
public sealed record Identity(Principal Self, FrozenSet<Principal> Groups, Roles Roles) : Credential(Self, Groups, Roles)
{
    /// <summary>When the credential expires; null: never.</summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>Whether the identity comes from a session cookie.</summary>
    public bool IsSession { get; init; }

    /// <summary>Groups in the credential that are ignored, because no principal can have such a name.</summary>
    public IReadOnlyList<string> DroppedGroups { get; init; } = [];

    /// <summary>Set when the credential allows only a few calls.</summary>
    public EmbedScope? Scope { get; init; }

    public override bool IsEmbedToken => Scope is not null;

    /// <summary>Set for a token of <c>approvals login</c>.</summary>
    public PersonalScope? Personal { get; init; }

    public override bool IsPersonalToken => Personal is not null;

    /// <summary>Whether the operator trusts the holder to say which person uses its pages.</summary>
    public bool MayEmbed { get; init; }

    /// <summary>For a credential that omits its groups because there are too many: adds the trusted groups of an earlier credential.</summary>
    public async Task<Identity> WithKnownGroupsAsync(CallerResolver callers, CancellationToken cancellationToken) =>
        this with { Groups = (await callers.FindRightsAsync(Self, cancellationToken)).Groups.ToFrozenSet() };
}
