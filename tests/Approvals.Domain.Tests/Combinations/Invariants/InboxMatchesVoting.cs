using Approvals.Domain.Participants;
using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations.Invariants;

/// <summary>A person's inbox lists a request exactly when that person's vote would be accepted.</summary>
internal static class InboxMatchesVoting
{
    public static IEnumerable<string> Check(World world, TrackedRequest request)
    {
        foreach (var caller in Cast.Names.Select(world.CallerOf))
        {
            var vote = world.Try(request, new ApprovalCommand.CastVote(caller, Verdict.Reject) { Reason = "No" });
            var isListed = request.Inbox.Lists(caller);
            if (isListed && !vote.Changed)
                yield return $"The inbox of {caller.Self} lists the request, but they cannot vote: {vote.Refusal?.Detail ?? "They voted."}";
            if (!isListed && vote.Changed)
                yield return $"{caller.Self} can vote, but their inbox does not list the request.";
        }
    }
}
