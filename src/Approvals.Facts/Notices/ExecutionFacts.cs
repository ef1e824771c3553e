using Approvals.Common.Json;
using Approvals.Common.Text;
using Approvals.Domain.Requests;

namespace Approvals.Facts.Notices;

/// <summary>Reads what a workflow reports about its commands and files.</summary>
public static class ExecutionFacts
{
    private const int MostNames = 10;
    private const int LongestName = 200;

    /// <summary>True if the requests may run different things, even if their contexts are equal.</summary>
    /// <remarks>The description has the fingerprint of the pinned files, and the commands that were too long for the field.</remarks>
    public static bool MayDiffer(ApprovalRequest request, ApprovalRequest earlier) =>
        request.Execution is not null && (Differ(request, earlier) || request.Description != earlier.Description);

    /// <summary>True if the requests are known to be for different commands or files.</summary>
    internal static bool Differ(ApprovalRequest request, ApprovalRequest other) =>
        HaveOtherCommands(request, other) || HaveOtherFiles(request, other);

    internal static bool HaveOtherCommands(ApprovalRequest request, ApprovalRequest other) =>
        request.Execution?.Commands is { } commands && other.Execution?.Commands is { } others && !commands.SequenceEqual(others);

    internal static bool HaveOtherFiles(ApprovalRequest request, ApprovalRequest other) =>
        request.Execution?.HasChangedFiles == true
        && (request.Description != other.Description || other.Execution?.HasChangedFiles != true);

    /// <summary>The commands as one text, with their secrets masked.</summary>
    internal static string CommandsOf(ApprovalRequest request)
    {
        var entries = (request.Execution?.Commands ?? []).Select(job => $"# {job.JobId}\n{job.Command ?? "# Too long to compare."}\n");
        return Credentials.Mask(string.Concat(entries));
    }

    internal static IEnumerable<string> WarningsOf(ApprovalRequest request)
    {
        if (request.Execution is { HasChangedFiles: true } execution)
        {
            var files = List(execution.ChangedFiles!, execution.MoreChangedFiles ?? 0);
            var values = request.Context.Parse().Members().Any() ? " The values in this request come from before the change." : "";
            yield return $"Files changed during this run: {files}.{values} Jobs that ran before the change used the earlier files.";
        }

        if (request.Execution?.InterruptedJobs is { Count: > 0 } jobs)
        {
            yield return $"An earlier attempt was interrupted: {List(jobs, 0)}. "
                + "It may have done some or all of its work. Approving runs it again from the start.";
        }
    }

    private static string List(IReadOnlyList<string> names, long unlisted)
    {
        var listed = string.Join(", ", names.Take(MostNames).Select(name => NoticeText.Line(name, LongestName)));
        var others = unlisted + Math.Max(0, names.Count - MostNames);
        return others == 0 ? listed : $"{listed} and {others} more";
    }
}
