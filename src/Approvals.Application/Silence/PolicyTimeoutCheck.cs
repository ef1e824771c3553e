using Approvals.Application.Groups;
using Approvals.Application.NamedPolicies;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Checks;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;

namespace Approvals.Application.Silence;

/// <summary>
/// Applies <see cref="SilenceRule"/> to the trial requests of a policy. It assumes that the server stays available and that nobody is away.
/// </summary>
public sealed class PolicyTimeoutCheck(
    AskedApprovers approvers, ISharedDestinations destinations, ILocalGroupStore localGroups, TimeProvider time) : IPolicyTimeoutCheck
{
    public async Task<PolicyWarning?> FindAsync(NamedPolicy policy, CancellationToken cancellationToken)
    {
        if (policy.Terms() is { TimeoutAction: TimeoutAction.Approve, Stages: [.., { IsMandatory: true } last] } && last.AlwaysApplies())
        {
            return WarningOf(
                policy,
                "The timeout can never approve, because the last stage is mandatory. Every stage needs votes before its deadline.",
                "Move the mandatory stage before the stages that may pass by timeout, or set timeoutAction to reject.");
        }

        foreach (var start in TimeoutTrial.Of(policy, Guid.NewGuid, time.GetUtcNow()))
        {
            var trial = start;
            while (trial is not null)
            {
                var evidence = await ReadEvidenceAsync(policy, trial, cancellationToken);
                var outcome = SilenceRule.Evaluate(trial.Approval, evidence, trial.Approval.UpdatedAt);
                if (!outcome.Passes)
                    return WarningOf(policy, trial.Position, outcome);
                trial = trial.AfterTimeout(evidence);
            }
        }

        return null;
    }

    private static PolicyWarning WarningOf(NamedPolicy policy, int position, SilenceOutcome outcome) =>
        WarningOf(
            policy,
            $"The timeout cannot approve today, because {outcome.Explanation}. "
            + $"{StageChecks.NameOf(policy.Terms().Stages[position], position)} needs votes, or the request is rejected at its deadline.",
            "Check the approvers' names, add or invite approvers, or lower the quorum.");

    /// <summary>A timeout that rejects is safe, so the warning has the code that <c>--strict</c> ignores in every CLI version.</summary>
    private static PolicyWarning WarningOf(NamedPolicy policy, string problem, string remedy) =>
        new(policy.Name, problem, remedy) { Code = PolicyWarningCodes.TooFewApprovers, Path = "timeoutAction" };

    private async Task<SilenceEvidence> ReadEvidenceAsync(NamedPolicy policy, TimeoutTrial trial, CancellationToken cancellationToken)
    {
        var approval = trial.Approval;
        var undisturbed = Task.FromResult(new SilenceEvidence { AvailableSince = DateTimeOffset.MinValue });
        var evidence = await approvers.AddToAsync(undisturbed, approval, FinalPeriod.Of(approval, approval.UpdatedAt), cancellationToken);
        if (!approvers.HasUnlistedMembers || await localGroups.AnyAsync(cancellationToken))
            return evidence;
        var groups = approval.OpenStage.Rules.SelectMany(rule => rule.From)
            .Union(approval.Request.Escalation.Where(level => level.AfterMs is not null).SelectMany(level => level.To))
            .Where(name => name.Kind == PrincipalKind.Group)
            .ToList();
        var channels = policy.Document.NotifyChannels is null ? null : approval.Request.NotifyChannels;
        return evidence with { ReachedGroups = await destinations.FindAsync(groups, channels, cancellationToken) };
    }
}
