using Approvals.Domain.Policy;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Participants;

/// <summary>
/// Decides which principals count for which rules. Principals that joined by escalation count for every rule of the open and later stages,
/// except in mandatory stages.
/// </summary>
public static class Eligibility
{
    /// <summary>The principals that the approval names in its rules and escalation levels, including levels that were not taken yet.</summary>
    public static IEnumerable<Principal> Named(Approval approval) => approval.Request.Listed().Distinct();

    /// <summary>The named principals that the caller is or belongs to.</summary>
    public static IReadOnlyList<Principal> PrincipalsOf(Approval approval, Caller caller) =>
        [.. Named(approval).Where(principal => caller.Is(principal, approval.CreatedAt) || (CountsForOpenRules(approval, caller) && caller.Groups.Contains(principal)))];

    /// <summary>
    /// True if this voter counts for rules that name nobody. Under a named policy a service does not, because whoever has the key of one would then be an approver.
    /// </summary>
    public static bool CountsForOpenRules(Approval approval, Principal voter) => approval.Request.Policy is null || voter.Kind != PrincipalKind.Service;

    /// <inheritdoc cref="CountsForOpenRules(Approval, Principal)"/>
    public static bool CountsForOpenRules(Approval approval, Caller voter) => CountsForOpenRules(approval, voter.Self);

    /// <summary>True if a person with these principals counts for a rule of the stage.</summary>
    /// <param name="stage">Zero-based index of the stage.</param>
    /// <param name="countsForOpenRules">See <see cref="CountsForOpenRules"/>.</param>
    public static bool CountsInStage(Approval approval, int stage, IReadOnlyList<Principal> principals, bool countsForOpenRules = true) =>
        stage < approval.Request.Stages.Count && Counts(approval, approval.Request.Stages[stage], principals, countsForOpenRules);

    /// <summary>True if a person with these principals counts for any rule.</summary>
    /// <param name="countsForOpenRules">See <see cref="CountsForOpenRules"/>.</param>
    public static bool CountsInAnyStage(Approval approval, IReadOnlyList<Principal> principals, bool countsForOpenRules = true) =>
        approval.Request.Stages.Any(stage => Counts(approval, stage, principals, countsForOpenRules));

    private static bool Counts(Approval approval, Stage stage, IReadOnlyList<Principal> principals, bool countsForOpenRules) =>
        approval.JoinedIn(stage).Any(principals.Contains)
        || stage.Rules.Any(rule => rule.IsAnyone ? countsForOpenRules : rule.From.Any(principals.Contains));
}
