using Approvals.Application.People;
using Approvals.Domain.Creation;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.NamedPolicies;

/// <summary>Finds the people who started a run, so that they are excluded from voting under all of their names.</summary>
internal sealed class StarterLookup(PersonDirectory people, IKnownPeopleStore credentials, NamesakeFinder namesakes)
{
    public async ValueTask<Starters> FindAsync(Caller caller, CreateApprovalRequest draft, CancellationToken cancellationToken)
    {
        var named = UserOf(draft.Initiator);
        var initiator = named is null ? null : await people.FindAsync(named, cancellationToken);
        var starters = new Starters(caller, initiator) { Owner = await NamesOfAsync(caller.AgentOwner, cancellationToken) };
        if (caller.Workload is not null)
            starters = await WithRunAsync(starters, named, cancellationToken);

        foreach (var name in NamesIn(caller, draft))
            starters = await WithMatchAsync(starters, name, cancellationToken);

        var isMapped = starters.VerifiedInitiator is not null || starters.MappedInitiator is not null;
        if (named is null || isMapped || starters.Matches?.Any(match => match.Name == named && match.IsLogin) != true)
            return starters;
        return starters with { LoginOwner = await people.FindLoginOwnerAsync(named, cancellationToken) };
    }

    /// <summary>Also excludes everyone who was excluded from an earlier request, and the people whom its starters match today.</summary>
    public async ValueTask<Starters> InheritAsync(Starters starters, ApprovalRequest earlier, CancellationToken cancellationToken)
    {
        var known = (starters.AllMatches() ?? []).Select(match => match.Name).Append(starters.Requester.Name);
        var found = starters with { Matches = starters.Inherited };
        var names = InheritedStarters.NamesIn(earlier).Where(name => !PersonEraser.IsErased(name.Text));
        foreach (var name in names.Except(known))
            found = await WithMatchAsync(found, name, cancellationToken);
        return starters with { Others = [.. found.Others.Union(earlier.OtherStarters ?? [])], Inherited = found.Matches ?? [] };
    }

    /// <summary>Also excludes the people whom the starter of a commit's first run matches today, or records that there are none.</summary>
    public async ValueTask<Starters> InheritFirstAsync(
        Starters starters, Principal initiator, bool hasOpenSignIn, CancellationToken cancellationToken)
    {
        var found = await WithMatchAsync(starters with { Matches = [], Newcomers = [] }, initiator, cancellationToken);
        if (hasOpenSignIn)
            found = await WithNewcomersAsync(found, cancellationToken);
        if (found is { Matches: [{ People.Count: 0 }], Newcomers.Count: 0 })
            return starters with { UnknownFirstInitiator = initiator };

        var isKnown = starters.IsRequester(initiator) || starters.AllMatches()?.Any(match => match.Name == initiator) == true;
        return isKnown ? starters : starters with { Others = found.Others, Inherited = [.. starters.Inherited, .. found.Matches ?? []] };
    }

    /// <summary>Finds the <see cref="Starters.Newcomers"/>. This reads all people, so only a policy that needs them calls it.</summary>
    public async ValueTask<Starters> WithNewcomersAsync(Starters starters, CancellationToken cancellationToken)
    {
        var unmatched = (starters.Matches ?? []).Where(match => match.People.Count == 0).Select(match => match.Name);
        List<Principal> newcomers = [];
        foreach (var address in unmatched.Where(name => EmailAddress.IsValid(name.Name)))
        {
            if (await credentials.IsKnownDomainAsync(address.Name.Split('@')[1], cancellationToken))
                newcomers.Add(address);
        }

        return starters with { Newcomers = newcomers };
    }

    /// <summary>The request's starters and the token's actor. Validation reports the invalid names.</summary>
    private static List<Principal> NamesIn(Caller caller, CreateApprovalRequest draft)
    {
        // A user who calls is the initiator, and is excluded as the requester.
        var initiator = caller.Self.IsUser ? null : draft.Initiator;
        var texts = (draft.AlsoStartedBy ?? []).Take(CreateRequestValidator.MaxAlsoStartedBy).Prepend(initiator);
        List<Principal> names = [.. texts.Select(UserOf).OfType<Principal>().Distinct()];
        if (caller.RunActor is { } actor && !names.Exists(name => name == actor || MappedUser(caller, name) == actor))
            names.Insert(0, actor);
        return names;
    }

    private static Principal? UserOf(string? text) => Principal.TryParse(text, out var name) && name.IsUser ? name : null;

    private static Principal? MappedUser(Caller caller, Principal login) => caller.RunUsers?.UserOf(login.Name);

    private async Task<Starters> WithMatchAsync(Starters starters, Principal name, CancellationToken cancellationToken)
    {
        List<Principal> excluded = [];
        List<Principal> known = [];
        foreach (var user in new[] { MappedUser(starters.Requester, name), name }.OfType<Principal>().Distinct())
        {
            var (person, isKnown) = await LookUpAsync(user, cancellationToken);
            // An unknown user may sign in for the first time while the request is pending.
            excluded.Add(user);
            // The initiator's other names are excluded through the ID that the request records.
            if (person is not null && person.Id != starters.Initiator?.Id)
                excluded.AddRange(person.NamesNow);
            if (isKnown)
                known.Add(user);
        }

        var isLogin = known.Count == 0;
        var owners = await FindOwnersAsync(name, isLogin, cancellationToken);
        if (PrivateCommitAddress.LoginOf(name) is { } login)
            owners.AddRange(await FindOwnersAsync(login, isLogin, cancellationToken));
        foreach (var owner in owners)
            excluded.AddRange(await NamesOfAsync(owner, cancellationToken));

        var match = new StarterMatch(name, [.. known.Union(owners)]) { IsLogin = isLogin };
        return starters with { Others = [.. starters.Others.Union(excluded)], Matches = [.. starters.Matches ?? [], match] };
    }

    /// <summary>Giving a login to one person never lets another person vote, so the owner does not replace the namesakes.</summary>
    private async Task<List<Principal>> FindOwnersAsync(Principal login, bool includesNamesakes, CancellationToken cancellationToken)
    {
        List<Principal> owners = [];
        if (await people.FindLoginOwnerAsync(login, cancellationToken) is { } owner)
            owners.Add(owner);
        if (includesNamesakes)
            owners.AddRange(await namesakes.FindAsync(login, cancellationToken));
        return owners;
    }

    /// <summary>Adds the token's actor, and the user behind a login that the request names, such as the user who re-ran a job.</summary>
    private async Task<Starters> WithRunAsync(Starters starters, Principal? named, CancellationToken cancellationToken)
    {
        var caller = starters.Requester;
        if (named is not null && MappedUser(caller, named) is { } user && user != named)
        {
            var (person, isKnown) = await LookUpAsync(user, cancellationToken);
            starters = starters.WithLogin(named, user, person, isKnown);
            named = starters.MappedInitiator ?? named;
        }

        if (caller.RunActor is { } actor)
        {
            var (person, isKnown) = await LookUpAsync(actor, cancellationToken);
            starters = starters.WithActor(actor, person, isKnown, named);
        }

        return starters;
    }

    private async Task<(Person? Person, bool IsKnown)> LookUpAsync(Principal user, CancellationToken cancellationToken)
    {
        var person = await people.FindAsync(user, cancellationToken);
        // A user whose credentials have no subject is recorded by name only.
        return (person, person?.NamesNow.Contains(user) ?? await credentials.IsKnownAsync(user, cancellationToken));
    }

    private async ValueTask<IReadOnlyList<Principal>> NamesOfAsync(Principal? user, CancellationToken cancellationToken)
    {
        if (user is null)
            return [];
        var person = await people.FindAsync(user, cancellationToken);
        return [.. (person?.NamesNow ?? []).Prepend(user).Distinct()];
    }
}
