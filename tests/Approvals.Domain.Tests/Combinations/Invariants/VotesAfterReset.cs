using Approvals.Domain.Participants;
using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations.Invariants;

/// <summary>
/// A reset takes a vote away only if an operator saw the link and the policy does not allow or redeem overrides. Any other vote after
/// such a link names the operator.
/// </summary>
internal static class VotesAfterReset
{
    public static IEnumerable<string> Check(World world, TrackedRequest request)
    {
        var isStrict = request.ForbidsOverride
            || (!request.Submission.HasOwnRules && request.Terms.RedeemCauses?.Contains("override", StringComparer.Ordinal) == false);
        foreach (var caller in Cast.Users.Select(world.CallerOf).Where(caller => request.IsPending && caller.Person!.Account is not null))
        {
            var isReset = request.ResetUsers.Contains(caller.Self);
            var vote = world.Try(request, new ApprovalCommand.CastVote(caller, Verdict.Approve));
            var untouched = caller with { Person = caller.Person! with { Account = null } };
            var isExpected = !(isReset && isStrict) && world.Try(request, new ApprovalCommand.CastVote(untouched, Verdict.Approve)).Changed;
            if (vote.Changed != isExpected)
                yield return $"After a reset, the vote of {caller.Self} is wrongly {(vote.Changed ? "accepted" : "refused")}.";
            else if (vote.Changed && vote.After!.VoteOf(caller.Self)!.ResetBy != (isReset ? Cast.Operator.Self : null))
                yield return $"After a reset, the vote of {caller.Self} has the wrong mark.";
        }
    }
}
