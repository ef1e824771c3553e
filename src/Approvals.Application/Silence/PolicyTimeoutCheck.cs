using Approvals.Application.Groups;
using Approvals.Application.NamedPolicies;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Checks;
using Approvals.Domain.Principals;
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

    /// <summary>The warning depends on people, so it has the code that <c>--strict</c> ignores in all versions of the CLI.</summary>
    private static PolicyWarning WarningOf(NamedPolicy policy, int position, SilenceOutcome outcome) =>
        new(
            policy.Name,
            $"The timeout cannot approve today, because {outcome.Explanation}. "
            + $"{StageChecks.NameOf(policy.Terms().Stages[position], position)} needs votes, or the request is rejected at its deadline.",
            "Check the approvers' names, add or invite approvers, or lower the quorum.")
        {
            Code = PolicyWarningCodes.TooFewApprovers,
            Path = "timeoutAction",
        };

    private async Task<SilenceEvidence> ReadEvidenceAsync(NamedPolicy policy, TimeoutTrial trial, CancellationToken cancellationToken)
    {
        var approval = trial.Approval;
        var undisturbed = new SilenceEvidence { AvailableSince = DateTimeOffset.MinValue };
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
