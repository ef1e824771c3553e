using System.Collections.Frozen;
using Approvals.Application.People;
using Approvals.Application.Scim;
using Approvals.Channels.People;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Host.Auth;

/// <summary>Knows the newest credentials from <see cref="KnownPeople"/>, and the groups of the company's directory.</summary>
public sealed class CurrentRights(KnownPeople people, PersonDirectory directory, DirectoryGroups groups) : ICurrentRights
{
    public void Record(Identity identity, DateTimeOffset firstSeen)
    {
        if (!identity.Self.IsUser)
            return;
        var (asOf, isDated) = (identity.AsOf ?? firstSeen, identity.AsOf is not null);
        people.Record(identity.Self, identity.ShowsGroups
            ? new KnownRights(identity.Groups, identity.Roles, asOf, isDated) { IssuedAt = identity.IssuedAt ?? firstSeen }
            : KnownRights.OnlyRoles(identity.Roles, asOf, isDated));
    }

    public Identity WithCurrentGroups(Identity identity)
    {
        if (identity.PersonId is { } person && groups.Of(person) is { } current)
        {
            return identity.ShowsGroups && current.SetEquals(identity.Groups)
                ? identity
                : identity with { Groups = current, ShownGroups = ShownGroups.All, Claimed = identity.Claimed ?? new ClaimedGroups(identity.Groups, identity.ShowsGroups) };
        }

        var left = people.WithoutLostGroups(identity.Self, identity.Groups, identity.AsOf);
        return ReferenceEquals(left, identity.Groups) ? identity : identity with { Groups = [.. left] };
    }

    public async Task<Identity> WithKnownGroupsAsync(Identity identity, CancellationToken cancellationToken) =>
        identity with { Groups = (await people.FindRightsAsync(identity.Self, cancellationToken)).Groups.ToFrozenSet() };

    public async ValueTask<Person?> IdentifyAsync(Identity identity, CancellationToken cancellationToken)
    {
        await groups.LoadAsync();
        var person = await (identity.Shown is { } shown ? directory.IdentifyAsync(shown, cancellationToken) : directory.FindAsync(identity.Self, cancellationToken));
        if (identity is { Groups.Count: > 0, AsOf: not null } && (person is null || groups.Of(person.Id) is null))
            await people.LoadAsync(identity.Self, cancellationToken);
        return person;
    }

    public IDisposable Subscribe(Identity identity, Action changed)
    {
        var credentials = people.Subscribe(identity.Self, changed);
        return identity.PersonId is { } person ? new Both(credentials, groups.Subscribe(person, changed)) : credentials;
    }

    private sealed class Both(IDisposable one, IDisposable other) : IDisposable
    {
        public void Dispose()
        {
            one.Dispose();
            other.Dispose();
        }
    }
}
