using Approvals.Domain.Principals;
using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations.Invariants;

/// <summary>Nobody approves a request that they submitted or started, unless the policy allows it.</summary>
internal static class SelfApproval
{
    public static IEnumerable<string> Check(World world, TrackedRequest request) => request.Terms.AllowSelfApproval == true
        ? []
        : ConsentOf(world, request)
            .Where(consent => request.Starters.Contains(consent.Person))
            .Select(consent => $"{consent.Person} approves their own request {consent.Way}.");

    private static IEnumerable<(Principal Person, string Way)> ConsentOf(World world, TrackedRequest request)
    {
        foreach (var consent in VotesOf(request))
            yield return consent;
        if (request.Ledger.Decision is { Outcome: Outcome.Approved, Cause: Cause.Override })
            yield return (request.Ledger.Events.First(recorded => recorded.Event is ApprovalEvent.Decided).Actor!, "by an override");
        if (request.Ledger.Decision?.Allowance is not { } granting)
            yield break;
        foreach (var consent in VotesOf(world.Requests.Single(other => other.Id == granting)))
            yield return (consent.Person, $"through an allowance granted {consent.Way}");
    }

    /// <summary>The voters, and the people on whose behalf the request's page says that they voted.</summary>
    private static IEnumerable<(Principal Person, string Way)> VotesOf(TrackedRequest request) =>
        request.Ledger.Ballots.Select(ballot => (ballot.Voter, "by a vote"))
            .Concat(request.State.Votes.Select(vote => vote.OnBehalfOf).OfType<Principal>().Select(person => (person, "by a delegate")));
}
