using Approvals.Domain.Participants;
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
        foreach (var consent in VotesOf(request, request.State.Votes))
            yield return consent;
        if (request.Ledger.Decision is { Outcome: Outcome.Approved, Cause: Cause.Override })
            yield return (request.Ledger.Events.First(recorded => recorded.Event is ApprovalEvent.Decided).Actor!, "by an override");
        if (request.Ledger.Decision?.Allowance is not { } grantingId)
            yield break;

        // Only approving votes grant an allowance (ADR 0018).
        var granting = world.Requests.Single(other => other.Id == grantingId);
        foreach (var consent in VotesOf(granting, granting.State.Votes.Where(vote => vote.Verdict == Verdict.Approve)))
            yield return (consent.Person, $"through an allowance granted {consent.Way}");
    }

    /// <summary>The voters, and the people on whose behalf the request's page says that they voted.</summary>
    private static IEnumerable<(Principal Person, string Way)> VotesOf(TrackedRequest request, IEnumerable<Vote> shown) =>
        request.Ledger.Ballots.Select(ballot => (ballot.Voter, "by a vote"))
            .Concat(shown.Select(vote => vote.OnBehalfOf).OfType<Principal>().Select(person => (person, "by a delegate")));
}
