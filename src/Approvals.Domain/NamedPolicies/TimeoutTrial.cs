using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;

namespace Approvals.Domain.NamedPolicies;

/// <summary>A request that is never stored and gets no votes. It shows whether the timeouts of a policy can pass its stages.</summary>
/// <param name="Positions">The index in the policy of each stage of the request.</param>
public sealed record TimeoutTrial(Approval.Pending Approval, IReadOnlyList<int> Positions)
{
    public int Position => Positions[Approval.Stage];

    /// <summary>
    /// One trial has the stages that every request has, because a silent approver counts only once. Each conditional stage or rule has its
    /// own trial, because they may never apply together.
    /// </summary>
    public static IEnumerable<TimeoutTrial> Of(NamedPolicy policy, Func<Guid> newId, DateTimeOffset now)
    {
        var terms = policy.Terms() with { Requester = ServerNames.Server, Initiator = null, Policy = policy.Reference };
        if (terms.TimeoutAction != TimeoutAction.Approve)
            yield break;
        var lastMandatory = terms.Stages.ToList().FindLastIndex(stage => stage.IsMandatory && stage.AlwaysApplies());
        List<(int Position, Stage Stage)> common = [];
        foreach (var (position, stage) in terms.Stages.Index().Skip(lastMandatory + 1))
        {
            if (stage.IsMandatory || terms.TimeoutIn(position) is not { } timeout)
                continue;
            var hasCommonPart = stage.When is null && StageTrials.CertainPartOf(stage) is not null;
            var parts = StageTrials.PartsOf(stage with { When = null, TimeoutMs = timeout }).ToList();
            if (hasCommonPart)
                common.Add((position, parts[0]));
            foreach (var part in parts.Skip(hasCommonPart ? 1 : 0))
                yield return Start([(position, part)]);
        }

        if (common.Count > 0)
            yield return Start(common);

        TimeoutTrial Start(List<(int Position, Stage Stage)> stages)
        {
            var request = terms with { Stages = [.. stages.Select(one => one.Stage)] };
            // Decisions use whole milliseconds, so a more precise deadline would not be due at its own time.
            var created = DateTimeOffset.FromUnixTimeMilliseconds(now.ToUnixTimeMilliseconds());
            var deadline = created.AddMilliseconds(request.TimeoutIn(0)!.Value);
            var approval = StageTrials.Pending(newId(), request, created) with { Deadline = deadline };
            return new TimeoutTrial(approval, [.. stages.Select(one => one.Position)]);
        }
    }

    /// <summary>The trial after its deadline; null if the timeout decides the request.</summary>
    public TimeoutTrial? AfterTimeout(SilenceEvidence evidence)
    {
        var timeout = new ApprovalCommand.RunDueTimers();
        var after = Decider.Decide(Approval.Id, Approval, timeout, Approval.Deadline!.Value, evidence: evidence).After;
        return after is Approval.Pending next && next.Stage > Approval.Stage ? this with { Approval = next } : null;
    }
}
