using Approvals.Application.People;
using Approvals.Application.Stranding;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;

namespace Approvals.Application.NamedPolicies;

/// <summary>Finds stages that each have enough approvers, but that depend on the same people.</summary>
internal static class SharedApproverCheck
{
    public static async Task<PolicyWarning?> FindAsync(NamedPolicy policy, IMembershipReader members, CancellationToken cancellationToken)
    {
        var trials = StageTrials.Combined(policy).ToList();
        var roster = await Roster.ReadAsync(members, trials.ConvertAll(entry => entry.Trial), withGroups: true, cancellationToken);
        foreach (var (trial, lookups) in trials)
        {
            // A stage that is short of approvers on its own has a separate warning.
            var alone = trial.Request.Stages.Select(stage => trial with { Request = trial.Request with { Stages = [stage] } });
            if (roster.ShortageOf(trial, without: null) is { } shortage && alone.All(one => roster.ShortageOf(one, without: null) is null))
                return WarningOf(policy, shortage, lookups);
        }

        return null;
    }

    private static PolicyWarning WarningOf(NamedPolicy policy, VoterShortage shortage, IReadOnlyList<Lookup> lookups)
    {
        var people = shortage.Missing == 1 ? "person" : "people";
        var from = shortage.Groups.Count == 0 ? "" : $" from {string.Join(" or ", shortage.Groups)}";
        var when = lookups.Count == 0 ? "" : $" if {string.Join(" and ", lookups.Select(lookup => lookup.Describe()))} cannot be found";
        var problem = $"Each person votes once, so the stages together need {shortage.Missing} more {people}{from}{when}.";
        var remedy = lookups.Contains(Lookup.Manager) ? "Add approvers, or make sure that each requester has a manager." : "Add approvers.";
        return new PolicyWarning(policy.Name, $"{problem} Requests can get stuck.", remedy)
        {
            Code = PolicyWarningCodes.TooFewApprovers,
            Path = "stages",
        };
    }
}
