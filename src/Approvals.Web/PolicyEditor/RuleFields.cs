using Approvals.Domain.Policy;
using Approvals.Domain.Requests;
using Approvals.Web.Components;

namespace Approvals.Web.PolicyEditor;

/// <summary>One rule of a stage, as typed.</summary>
/// <param name="Original">The rule before the edit, without its condition; null if the operator has added the rule to a stage.</param>
public sealed record RuleFields(RuleSpec? Original)
{
    public const string People = "people";
    public const string Manager = "manager";
    public const string Owner = "owner";
    public const string Group = "group";
    public const string Anyone = "anyone";

    /// <summary>Keeps approvers that no other source can express, such as a lookup together with a user.</summary>
    public const string Unchanged = "unchanged";

    private const string GroupKind = "group:";

    public static RuleFields Added { get; } = new(Original: null);

    /// <summary>Where the approvers come from. The page hides the fields of the other sources, so those fields are ignored.</summary>
    public string Source { get; init; } = People;

    /// <summary>See <see cref="PrincipalLines"/>.</summary>
    public string Approvers { get; init; } = "";

    public string GroupPrefix { get; init; } = "";

    /// <summary>The context field that completes the group's name. See <see cref="FieldPointer"/>.</summary>
    public string GroupField { get; init; } = "";

    public string Min { get; init; } = "";

    /// <summary>See <see cref="PrincipalLines"/>.</summary>
    public string Fallback { get; init; } = "";

    /// <summary>Null if the rule always applies.</summary>
    public ConditionFields? When { get; init; }

    /// <summary>An empty list would let any approver decide, which the operator must choose explicitly.</summary>
    public bool AwaitsApprovers => Source == People && PrincipalLines.Read(Approvers) is null;

    /// <summary>True if the rule needs every user that it names, so that none of them could request without a fallback.</summary>
    public bool NeedsEveryApprover => PrincipalLines.Read(Approvers) is { } names
        && names.All(name => name.StartsWith("user:", StringComparison.OrdinalIgnoreCase))
        && names.Length <= (TypedValues.Number(Min, "", []) ?? 1);

    /// <param name="form">The policy's request form.</param>
    public static RuleFields Of(RuleSpec rule, IReadOnlyList<InputSpec> form)
    {
        var fields = new RuleFields(rule with { When = null })
        {
            Min = $"{rule.Min}",
            Fallback = PrincipalLines.Text(rule.Fallback),
            When = rule.When is null ? null : ConditionFields.Of(rule.When, form),
        };
        var names = rule.From ?? [];
        if (names.Count == 0)
            return fields with { Source = Anyone };
        if (!rule.HasLookup())
            return fields with { Approvers = PrincipalLines.Text(names) };
        if (names is [Manager or Owner])
            return fields with { Source = names[0]! };
        if (names is [{ } name] && Lookup.Parse(name)?.Pointer is { } pointer)
        {
            var prefix = name[GroupKind.Length..name.IndexOf('{', StringComparison.Ordinal)];
            var group = fields with { Source = Group, GroupPrefix = prefix.Trim(), GroupField = FieldPointer.NameOf(pointer, form) };
            if (group.GroupLookup(form) == name)
                return group;
        }

        return fields with { Source = Unchanged };
    }

    public static RuleFields Read(IFormCollection form, RulePosition at) =>
        new(PolicyJson.ReadPart<RuleSpec>(form.Typed(at.Field("original-rule"))))
        {
            Source = form.Typed(at.Field("source")),
            Approvers = form.Typed(at.Field("approvers")),
            GroupPrefix = form.Typed(at.Field("group-prefix")),
            GroupField = form.Typed(at.Field("group-field")),
            Min = form.Typed(at.Field("min")),
            Fallback = form.Typed(at.Field("fallback")),
            When = ConditionFields.Read(form, at.Key),
        };

    /// <param name="label">The rule's name in messages.</param>
    /// <param name="errors">Receives a message for each field that cannot be read.</param>
    public RuleSpec ToSpec(string label, IReadOnlyList<InputSpec> form, List<string> errors)
    {
        IReadOnlyList<string?>? approvers = Source switch
        {
            Manager or Owner => [Source],
            Group => [GroupLookup(form)],
            Anyone => NamesIn("", Original?.From),
            Unchanged => Original?.From,
            _ => NamesIn(Approvers, Original?.From),
        };
        if (Source == Group && (GroupPrefix.Length == 0 || GroupField.Length == 0))
            errors.Add($"Approvers of {label}: Enter the start of the group's name, and the field that completes it.");
        else if (Source == Group && Fallback.Length == 0)
            errors.Add($"Fallback of {label}: List who approves if the field names no known group.");
        // An alternative that was left empty would let any approver complete the stage.
        if (approvers is null && Original is null && Source != Anyone)
            errors.Add($"Approvers of {label}: Add people or groups, or remove the rule.");
        return (Original ?? new RuleSpec(null, null)) with
        {
            From = approvers,
            Min = TypedValues.Number(Min, $"Required approvals of {label}", errors),
            Fallback = NamesIn(Fallback, Original?.Fallback),
            When = When?.ToCondition(label, form, errors),
        };
    }

    private static IReadOnlyList<string?>? NamesIn(string typed, IReadOnlyList<string?>? before) =>
        typed == PrincipalLines.Text(before) ? before : PrincipalLines.Read(typed);

    private string GroupLookup(IReadOnlyList<InputSpec> form) =>
        $"{GroupKind}{GroupsField.WithoutKind(GroupPrefix)}{{{FieldPointer.Of(GroupField, form)}}}";
}
