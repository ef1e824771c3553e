namespace Approvals.Application.Cluster;

/// <summary>What older versions of the program would misread, each with all that came before it.</summary>
public enum NewFeature
{
    /// <summary>Named policies, who started a run, and how long an approval counts.</summary>
    NamedPolicies,

    /// <summary>What people allow for later requests.</summary>
    Allowances,

    /// <summary>Policies that limit which decision causes can be redeemed.</summary>
    RedeemCauses,

    /// <summary>Users with a password, whose sessions, resets and merges older versions would ignore.</summary>
    LocalAccounts,

    /// <summary>Conditional stages, auto-rejection and list conditions.</summary>
    Routing,

    /// <summary>Revoked approvals, which older versions would treat as valid.</summary>
    Revocations,

    /// <summary>The warnings in policy responses, which older versions omit.</summary>
    PolicyWarnings,

    /// <summary>Votes after a password reset by an operator, whose mark older versions would drop.</summary>
    VotesAfterReset,

    /// <summary>Mandatory stages and enforced forms, without which older versions would approve or accept a request.</summary>
    StrictPolicies,

    /// <summary>The current rules for search words. An older node indexes the requests that it creates by earlier rules.</summary>
    SearchWords,

    /// <summary>Administration requests, <c>allowOverride</c> and <c>excludeOwner</c>, which older versions would ignore.</summary>
    Administration,

    /// <summary>Workload identity, conditions on claims and results, which older versions would ignore or could not read.</summary>
    Workloads,

    /// <summary>The input values of an override, which older versions would drop.</summary>
    OverrideInputs,

    /// <summary>Conditions on claims that are distrusted or not recorded, which older versions would evaluate differently.</summary>
    GuardedClaims,

    /// <summary>Policy examples, <c>runsOnly</c>, POSIX patterns and masked values, which older versions would drop or misread.</summary>
    ExactConditions,

    /// <summary>Pseudonyms in requests, legal holds and announcements in the delivery queue, which older versions cannot read.</summary>
    Governance,

    /// <summary>Alternatives, conditional rules, lookups, shared votes and stage timeouts, which older versions would misread.</summary>
    Alternatives,

    /// <summary>The logins of people, whose owners older versions would let vote on their own runs.</summary>
    Logins,

    /// <summary>Stages that pass by silence, after which older versions would report an approval by votes.</summary>
    SilentStages,

    /// <summary>Facts, policies for everyone, and money, date and link fields, which older versions would ignore or misread.</summary>
    Facts,

    /// <summary>Passkeys, which older versions would ignore when they reset a password.</summary>
    Passkeys,

    /// <summary>A policy's <c>maxSignInAgeMs</c>, which older versions would ignore.</summary>
    SignInAge,

    /// <summary>Freezes and start times, despite which older versions would approve.</summary>
    Freezes,

    /// <summary>The start command and its event, which older versions cannot read. A start never excludes those versions.</summary>
    Starts,

    /// <summary>The order of starts, its release event and start windows, which older versions would ignore or could not read.</summary>
    Order,

    /// <summary>The columns for a request's group, which older versions leave empty. They never exclude those versions.</summary>
    GroupPlaces,

    /// <summary>Releasing a run through its own request, which older versions would accept without any effect.</summary>
    OwnRelease,
}
