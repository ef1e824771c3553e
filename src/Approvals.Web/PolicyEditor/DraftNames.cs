using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Web.Components;

namespace Approvals.Web.PolicyEditor;

/// <summary>Checks the users and groups that a draft names.</summary>
internal sealed class DraftNames(NameCheck check)
{
    /// <inheritdoc cref="NameCheck.QualifyGroupsAsync" path="/summary"/>
    public async Task<PolicyFields> QualifyGroupsAsync(PolicyFields fields, Caller caller, CancellationToken cancellationToken)
    {
        var stages = new List<StageFields>();
        foreach (var stage in fields.Stages)
            stages.Add(await QualifyStageAsync(stage, caller, cancellationToken));
        return fields with
        {
            Stages = stages,
            Requesters = await check.QualifyGroupsAsync(caller, fields.Requesters, cancellationToken),
            EscalateTo = await check.QualifyGroupsAsync(caller, fields.EscalateTo, cancellationToken),
        };
    }

    /// <summary>The review repeats the warnings of the fields, because the JSON view and later escalation levels have no picker.</summary>
    /// <param name="hasShortage">True if another warning reports missing approvers, which makes a note about them redundant.</param>
    public async Task<IEnumerable<PolicyWarning>> WarningsAsync(
        NamedPolicy draft, bool hasShortage, Caller caller, CancellationToken cancellationToken)
    {
        var names = draft.Terms().Listed().Select(name => name.Text).Concat(draft.Document.Requesters?.OfType<string>() ?? []);
        var text = new PickerText(PickerKind.Principals, [.. names.Distinct(StringComparer.Ordinal)]);
        var warnings = await check.WarningsAsync(caller, text, cancellationToken);
        var needed = warnings.Where(warning => !(warning.IsNote && hasShortage));
        return needed.Select(warning => new PolicyWarning(draft.Name, warning.Problem, warning.RemedyIn(text))
        {
            Code = PolicyWarningCodes.UnknownName,
            Path = "",
        });
    }

    /// <summary>True if the draft names the group of a template, and that group does not exist.</summary>
    public async Task<bool> HasExampleGroupAsync(NamedPolicy draft, Caller caller, CancellationToken cancellationToken) =>
        draft.Terms().Listed().Contains(ExampleGroup.Name) && !await check.IsKnownAsync(caller, ExampleGroup.Name, cancellationToken);

    private async Task<StageFields> QualifyStageAsync(StageFields stage, Caller caller, CancellationToken cancellationToken)
    {
        var sets = stage.Sets.Select(rules => rules.ToArray()).ToList();
        foreach (var rules in sets)
        {
            for (var index = 0; index < rules.Length; index++)
            {
                var approvers = await check.QualifyGroupsAsync(caller, rules[index].Approvers, cancellationToken);
                var fallback = await check.QualifyGroupsAsync(caller, rules[index].Fallback, cancellationToken);
                rules[index] = rules[index] with { Approvers = approvers, Fallback = fallback };
            }
        }

        return stage with { Sets = sets };
    }
}
