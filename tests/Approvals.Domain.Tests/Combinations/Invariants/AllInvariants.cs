using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations.Invariants;

/// <summary>The promises that users rely on. Each invariant returns one sentence per violation. Add new invariants here.</summary>
internal static class AllInvariants
{
    private static readonly Invariant[] EachStep =
    [
        SelfApproval.Check, SkippedStages.Check, Quorum.Check, ApprovalWithoutVotes.Check, InboxMatchesVoting.Check, VotesAfterReset.Check,
        OperatorPowers.Check, OneResult.Check, ChangesEndRequest.Check,
    ];

    /// <summary>These also check the requests that a step did not change, because a missing change can be the violation.</summary>
    private static readonly Invariant[] EachStepForAll = [HeldRequests.Check, OneStart.Check, CommitsInOrder.Check];

    /// <summary>These are too slow to run after every step. Requests reach the end of a history in every status.</summary>
    private static readonly Invariant[] EachHistory = [ViewsAgree.Check, RunScope.Check, SignInAge.Check];

    private delegate IEnumerable<string> Invariant(World world, TrackedRequest request);

    /// <returns>The first violation; null if every invariant holds.</returns>
    public static string? AfterStep(World world, IEnumerable<TrackedRequest> affected) =>
        FirstViolation(EachStepForAll, world, world.Requests) ?? FirstViolation(EachStep, world, affected);

    /// <inheritdoc cref="AfterStep"/>
    public static string? AfterHistory(World world) => FirstViolation(EachHistory, world, world.Requests);

    private static string? FirstViolation(Invariant[] checks, World world, IEnumerable<TrackedRequest> requests) => requests
        .SelectMany(request => checks.SelectMany(check => check(world, request)).Select(text => $"#{request.Submission.Number}: {text}"))
        .FirstOrDefault();
}
