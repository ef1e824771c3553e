using System.Globalization;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;
using Approvals.Web.Components;

namespace Approvals.Web.PolicyEditor;

/// <summary>The common settings of a policy, as typed into the form. The form leaves all other settings unchanged.</summary>
/// <param name="TimeoutUnit">A key of <see cref="Units"/>, or <c>never</c>.</param>
public sealed record PolicyFields(string Description, string Requesters, IReadOnlyList<StageFields> Stages, string Timeout, string TimeoutUnit)
{
    public const int MaxStages = 10;

    private static readonly Dictionary<string, long> Units = new(StringComparer.Ordinal) { ["days"] = 86_400_000, ["hours"] = 3_600_000, ["minutes"] = 60_000 };

    public string TimeoutAction { get; init; } = "";

    public bool RequireComment { get; init; }

    public bool AllowSelfApproval { get; init; }

    /// <returns>Null if the form cannot show the policy without changing it.</returns>
    public static PolicyFields? Of(PolicyDocument policy)
    {
        var milliseconds = policy.TimeoutMs.Milliseconds;
        var unit = milliseconds == 0 ? "hours" : Units.FirstOrDefault(candidate => milliseconds % candidate.Value == 0).Key ?? "minutes";
        IReadOnlyList<StageFields> stages = policy.Stages is null
            ? [StageFields.Of(null, new RuleSpec(policy.Approvers, policy.RequireMinApprovers))]
            : [.. policy.Stages.Select(stage => StageFields.Of(stage?.Name, stage?.Rules is [var rule, ..] ? rule : null))];
        var fields = new PolicyFields(
            policy.Description ?? "", PrincipalLines.Text(policy.Requesters), stages, milliseconds == 0 ? "" : $"{milliseconds / Units[unit]}", policy.TimeoutMs.IsNever ? "never" : unit)
        {
            TimeoutAction = policy.TimeoutAction ?? "",
            RequireComment = policy.RequireComment == true,
            AllowSelfApproval = policy.AllowSelfApproval == true,
        };
        return stages.Count <= MaxStages && PolicyJson.Write(fields.ApplyTo(policy, [])) == PolicyJson.Write(policy) ? fields : null;
    }

    public static PolicyFields Read(IFormCollection form)
    {
        var stages = Enumerable.Range(0, MaxStages).TakeWhile(index => form.ContainsKey($"approvers-{index}"))
            .Select(index => new StageFields(Text($"stage-{index}"), Text($"approvers-{index}"), Text($"min-{index}")));
        return new PolicyFields(Text("description"), Text("requesters"), [.. stages], Text("timeout"), Text("unit"))
        {
            TimeoutAction = Text("timeoutAction"),
            RequireComment = form.ContainsKey("requireComment"),
            AllowSelfApproval = form.ContainsKey("allowSelfApproval"),
        };

        string Text(string name) => form[name].ToString().ReplaceLineEndings("\n").Trim();
    }

    /// <param name="errors">Receives a message for each field that cannot be read.</param>
    public PolicyDocument ApplyTo(PolicyDocument policy, List<string> errors)
    {
        List<StageSpec> stages = [.. Stages.Index().Where(stage => stage.Item != StageFields.Empty).Select(stage => StageOf(stage.Item, stage.Index, policy, errors))];
        var isSimple = stages is [] || (policy.Stages is null && stages is [{ Name: null }]);
        var simple = isSimple && stages is [{ Rules: [var rule] }] ? rule : null;
        return policy with
        {
            Description = NullIfEmpty(Description),
            Requesters = PrincipalLines.Read(Requesters) ?? (policy.Requesters is [] ? [] : null),
            Approvers = simple?.From ?? (isSimple && policy.Approvers is [] ? [] : null),
            RequireMinApprovers = simple?.Min,
            Stages = isSimple ? null : stages,
            TimeoutMs = TimeoutUnit == "never" ? TimeoutSpec.Never : TimeoutSpec.After((NumberOf(Timeout, "Time to decide", errors) ?? 0) * Units.GetValueOrDefault(TimeoutUnit, Units["hours"])),
            TimeoutAction = NullIfEmpty(TimeoutAction),
            RequireComment = FlagOf(RequireComment, policy.RequireComment),
            AllowSelfApproval = FlagOf(AllowSelfApproval, policy.AllowSelfApproval),
        };
    }

    /// <summary>A stage keeps the condition that it has in the policy.</summary>
    private static StageSpec StageOf(StageFields stage, int index, PolicyDocument policy, List<string> errors) =>
        new(NullIfEmpty(stage.Name), [new RuleSpec(PrincipalLines.Read(stage.Approvers), NumberOf(stage.Min, $"Required approvals of stage {index + 1}", errors))])
        {
            When = policy.Stages?.ElementAtOrDefault(index)?.When,
        };

    private static int? NumberOf(string typed, string label, List<string> errors)
    {
        if (int.TryParse(typed, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number > 0)
            return number;
        if (typed.Length > 0)
            errors.Add($"{label}: Must be a whole number of at least 1.");
        return null;
    }

    private static bool? FlagOf(bool isChecked, bool? before) => isChecked ? true : before == false ? false : null;

    private static string? NullIfEmpty(string text) => text.Length == 0 ? null : text;
}
