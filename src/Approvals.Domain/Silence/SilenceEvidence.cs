using System.Collections.Frozen;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Silence;

/// <summary>What the server knows about who could have rejected a request. Anything that is missing counts against the request.</summary>
public sealed record SilenceEvidence
{
    /// <summary>Since when the server has been able to store votes without a gap.</summary>
    public required DateTimeOffset AvailableSince { get; init; }

    /// <summary>The active people and services that the request asks, with groups and roles. A large group can be incomplete.</summary>
    public IReadOnlyList<Caller> People { get; init; } = [];

    /// <summary>When the access of a person, service or group last changed. Changes before the final period can be left out.</summary>
    public IReadOnlyDictionary<Principal, DateTimeOffset> Changes { get; init; } = FrozenDictionary<Principal, DateTimeOffset>.Empty;

    public IReadOnlyDictionary<Principal, OutOfOfficePeriod> Absences { get; init; } = FrozenDictionary<Principal, OutOfOfficePeriod>.Empty;

    /// <summary>True if people can sign in without being listed first.</summary>
    public bool HasOpenSignIn { get; init; }

    /// <summary>The user and group names that the server has never known.</summary>
    public IReadOnlyList<Principal> NeverKnown { get; init; } = [];

    /// <summary>The groups whose shared destination has accepted the request, on a server that does not manage groups.</summary>
    public IReadOnlyList<Principal> ReachedGroups { get; init; } = [];

    /// <summary>True if the database was restored after the request was created, and a rejection may have been lost.</summary>
    public bool MayHaveLostVotes { get; init; }

    /// <summary>True if a person or service was neither away nor had its access changed during a period.</summary>
    public bool WasPresent(Caller caller, FinalPeriod period) =>
        (caller.Person?.NamesNow ?? []).Append(caller.Self).All(name => !HasChanged(name, period) && !WasAway(name, period));

    internal bool HasChanged(Principal name, FinalPeriod period) => Changes.TryGetValue(name, out var at) && at > period.Start;

    private bool WasAway(Principal name, FinalPeriod period) =>
        Absences.TryGetValue(name, out var away) && away.From <= period.End && away.To > period.Start;
}
