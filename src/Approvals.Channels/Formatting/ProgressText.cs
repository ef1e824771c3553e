using System.Globalization;
using Approvals.Domain;
using Approvals.Domain.Policy;

namespace Approvals.Channels.Formatting;

/// <summary>The progress of a request, for messages and pages. Approvals are counted per stage, so the count names its stage if there are several.</summary>
public static class ProgressText
{
    /// <summary>Returns <c>1 of 2</c>, or with several stages <c>Stage 2 of 3 (security): 1 of 2</c>.</summary>
    public static string Of(IReadOnlyList<Stage> stages, int open, int approved, int required) =>
        string.Create(CultureInfo.InvariantCulture, $"{(stages.Count > 1 ? $"Stage {Position(stages, open)}: " : "")}{approved} of {required}");

    /// <inheritdoc cref="Of(IReadOnlyList{Stage}, int, int, int)"/>
    public static string Of(ApprovalView view) => Of(view.Stages, view.Stage, view.Progress.Approved, view.Progress.Required);

    /// <summary>Returns <c> in stage 2 of 3 (security)</c> with a leading space, or an empty string if there is only one stage.</summary>
    public static string InStage(IReadOnlyList<Stage> stages, int index) => stages.Count > 1 ? $" in stage {Position(stages, index)}" : "";

    private static string Position(IReadOnlyList<Stage> stages, int index) =>
        string.Create(CultureInfo.InvariantCulture, $"{index + 1} of {stages.Count}{(stages[index].Name is { } name ? $" ({name})" : "")}");
}
