using Approvals.Domain.Conditions;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;

namespace Approvals.Domain.Creation;

/// <summary>Who asks, and who started the program that asks, under all of their names.</summary>
/// <param name="Initiator">Null if only the name is known, and if there is none.</param>
public sealed record Starters(Caller Requester, Person? Initiator)
{
    /// <summary>All names of the users who started the run besides the initiator. They are excluded from deciding, as the initiator is.</summary>
    public IReadOnlyList<Principal> Others { get; init; } = [];

    /// <summary>All names of the agent's owner. A policy with <c>excludeOwner</c> adds them to <see cref="Others"/>.</summary>
    public IReadOnlyList<Principal> Owner { get; init; } = [];

    /// <summary>The known person whom the requester's workload token names as its actor. It replaces the request's own initiator.</summary>
    public Principal? VerifiedInitiator { get; init; }

    /// <summary>The known user behind the platform login that the request names as its initiator.</summary>
    public Principal? MappedInitiator { get; init; }

    /// <summary>Each starter with the people whom it matches. Null if there are no starters, or if they were not looked up.</summary>
    public IReadOnlyList<StarterMatch>? Matches { get; init; }

    /// <summary>The <see cref="InheritedStarters"/>. They are excluded from deciding, but never satisfy <c>requireInitiator</c>.</summary>
    public IReadOnlyList<StarterMatch> Inherited { get; init; } = [];

    /// <summary>True if the request is accepted even if too few approvers remain, so that an operator can override it.</summary>
    public bool MayLeaveTooFewApprovers { get; init; }

    /// <summary>The starter of the commit's first run, which was refused or was in another environment, if it matches nobody.</summary>
    public Principal? UnknownFirstInitiator { get; init; }

    /// <summary>The person who has the request's initiator as a login; null if there is none, or if the name is a known user's.</summary>
    public Principal? LoginOwner { get; init; }

    /// <summary>The unmatched email addresses in a known person's domain, if their owners can sign in without being listed first.</summary>
    public IReadOnlyList<Principal> Newcomers { get; init; } = [];

    /// <summary>True if the policy excludes the agent's owner from deciding.</summary>
    public bool ExcludesOwner { get; init; }

    /// <summary>Null unless the policy has a fallback, and the directory was read.</summary>
    public KnownApprovers? Approvers { get; init; }

    /// <summary>The facts that conditions can read; null if they were not looked up.</summary>
    public CreationFacts? Facts { get; init; }

    /// <summary>The user whose manager a policy can ask: the requester, or the verified initiator.</summary>
    public Principal? VerifiedUser => Requester.Self.IsUser ? Requester.Name : VerifiedInitiator;

    /// <summary>The workload that the request records; null unless the requester authenticated with a workload token.</summary>
    public Workload? Workload =>
        Requester.Workload is { } workload ? workload with { HasVerifiedInitiator = VerifiedInitiator is not null } : null;

    /// <summary>Adds the workload token's actor. Both the actor and the request's own initiator are excluded from deciding.</summary>
    /// <param name="person">The current or last holder of the actor's name; null if there is none.</param>
    /// <param name="isKnown">True if a known user has the actor's name.</param>
    /// <param name="claimed">The initiator that the request names; null if it names none.</param>
    public Starters WithActor(Principal actor, Person? person, bool isKnown, Principal? claimed)
    {
        // An unknown actor may sign in for the first time while the request is pending.
        if (!isKnown)
            return this with { Others = OthersAnd(actor, person, except: claimed) };
        var isSameUser = claimed == actor || (person is not null && person.Id == Initiator?.Id);
        var others = claimed is null || isSameUser ? Others : OthersAnd(claimed, Initiator, except: actor);
        return this with { Initiator = person, VerifiedInitiator = actor, Others = others };
    }

    /// <summary>Adds the user whom the entry finds for the login that the request names. Both names are excluded from deciding.</summary>
    public Starters WithLogin(Principal login, Principal user, Person? person, bool isKnown) => isKnown
        ? this with { Initiator = person, MappedInitiator = user, Others = OthersAnd(login, Initiator, except: user) }
        : this with { Others = OthersAnd(user, person, except: login) };

    /// <summary>The starters that the request records; null if there are none.</summary>
    public IReadOnlyList<StarterMatch>? AllMatches() => Inherited.Count == 0 ? Matches : [.. Matches ?? [], .. Inherited];

    /// <summary>True if the requester has this name now.</summary>
    public bool IsRequester(Principal initiator) => Requester.Is(initiator);

    /// <summary>The names besides the requester and the initiator that are excluded from deciding; null if there are none.</summary>
    public IReadOnlyList<Principal>? OtherNamesIn(ApprovalRequest request)
    {
        var others = Others.Union(request.AlsoStartedBy ?? []).Where(name => name != request.Initiator);
        List<Principal> names = [.. others.Union(OwnNamesIn(request) ?? [])];
        return names.Count == 0 ? null : names;
    }

    /// <summary>Excludes the agent's owner from deciding, and lists the owner with the starters if there are any.</summary>
    public Starters WithOwnerExcluded()
    {
        var excluding = this with { Others = [.. Others.Union(Owner)], ExcludesOwner = true };
        if (Matches is null || Owner is not [var owner, ..])
            return excluding;
        return excluding with { Matches = [.. Matches.Where(match => match.Name != owner), new StarterMatch(owner, [owner])] };
    }

    /// <summary>The names that are excluded from deciding because of a credential, and not because the request says so.</summary>
    public IEnumerable<Principal> VerifiedNames() => (Requester.Person?.NamesNow ?? [])
        .Concat(VerifiedInitiator is null ? [] : Initiator?.NamesNow ?? [])
        .Concat(ExcludesOwner ? Owner : []);

    private List<Principal> OthersAnd(Principal name, Person? person, Principal? except) =>
        [.. Others.Append(name).Union(person?.NamesNow ?? []).Where(other => other != except)];

    private List<Principal>? OwnNamesIn(ApprovalRequest request)
    {
        List<Principal> own = [.. (Requester.Person?.NamesNow ?? []).Concat(Initiator?.NamesNow ?? []).Where(name => name != request.Requester && name != request.Initiator)];
        if (own.Count == 0)
            return null;
        var asked = request.Listed().ToHashSet();
        return own.Where(asked.Contains).ToList() is { Count: > 0 } others ? others : null;
    }
}
