using Approvals.Domain.Requests;

namespace Approvals.Domain.Creation;

/// <summary>Validates the <c>execution</c> field of a create request.</summary>
internal static class ExecutionCheck
{
    private const int MaxItems = 100;

    public static void Check(ValidationErrors errors, Execution? execution)
    {
        if (execution is null)
            return;
        CheckList(errors, "commands", execution.Commands, CheckCommand);
        CheckList(errors, "changedFiles", execution.ChangedFiles, CheckName);
        CheckList(errors, "interruptedJobs", execution.InterruptedJobs, CheckName);
        errors.Add("execution.moreChangedFiles", "Must not be negative.", when: execution.MoreChangedFiles < 0);
        var countsWithoutNames = execution is { MoreChangedFiles: > 0, HasChangedFiles: false };
        errors.Add("execution.changedFiles", "Must name at least one file if moreChangedFiles is set.", when: countsWithoutNames);
    }

    private static void CheckList<T>(
        ValidationErrors errors, string name, IReadOnlyList<T>? list, Action<ValidationErrors, string, T> check)
    {
        errors.Add($"execution.{name}", $"Must have at most {MaxItems} items.", when: list?.Count > MaxItems);
        foreach (var (index, item) in (list ?? []).Take(MaxItems).Index())
            check(errors, $"execution.{name}[{index}]", item);
    }

    private static void CheckCommand(ValidationErrors errors, string field, JobCommand? command)
    {
        CheckName(errors, $"{field}.jobId", command?.JobId);
        TextRules.Lines(errors, $"{field}.command", command?.Command);
    }

    private static void CheckName(ValidationErrors errors, string field, string? name)
    {
        errors.Add(field, "Must be a string.", when: name is null);
        TextRules.Lines(errors, field, name);
    }
}
