using Approvals.Cli.Service;
using Approvals.Common.Checkouts;
using Spectre.Console;

namespace Approvals.Cli.Output;

/// <summary>The tables of <c>approvals deployments</c>.</summary>
internal static class DeploymentTables
{
    /// <summary>The live run of each group, followed by a row for a later run and for each waiting request.</summary>
    public static Table Overview(IEnumerable<DeployedGroup> groups)
    {
        var table = Format.Table("Service", "Environment", "State", "Commit", "Subject", "Started", "Approved by");
        foreach (var group in groups)
        {
            if (group.Live is { } live)
                Add(StateOf(group, live), CellsOf(live));
            if (group.Latest is { } later && later.ApprovalId != group.Live?.ApprovalId)
                Add(OutcomeOf(later), CellsOf(later));
            foreach (var waiting in group.Waiting)
                Add(StateOf(group, waiting) + MarkOf(waiting), [ShortOf(waiting.Commit), waiting.Subject, null, null]);

            void Add(string state, string?[] cells) => table.AddRow(
            [
                Format.Line(group.Service), Format.Line(PlaceOf(group.Environment, group.Instance)), Format.Cell(state),
                .. cells.Select(cell => Format.Line(cell)),
            ]);
        }

        return table;
    }

    public static Table Runs(IEnumerable<ServiceRun> runs)
    {
        var table = Format.Table("Id", "Environment", "Result", "Commit", "Subject", "Started", "Approved by");
        foreach (var (environment, instance, run) in runs)
        {
            string?[] cells = [PlaceOf(environment, instance), OutcomeOf(run), .. CellsOf(run)];
            table.AddRow([Format.Id(run.ApprovalId), .. cells.Select(cell => Format.Line(cell))]);
        }

        return table;
    }

    private static string PlaceOf(string environment, string? instance) => instance is null ? environment : $"{environment} ({instance})";

    private static string?[] CellsOf(DeployedRun run) =>
        [ShortOf(run.Commit), run.Subject, Format.Distance(run.StartedAt), ApprovalOf(run)];

    private static string? ShortOf(string? commit) => commit is null ? null : CheckoutReport.Short(commit);

    private static string OutcomeOf(DeployedRun run) => string.Join(", ", MarksOf(run).Prepend(run.Outcome.Replace('-', ' ')));

    private static IEnumerable<string> MarksOf(DeployedRun run)
    {
        if (run.Rollback)
            yield return "rollback";
        if (run.UncommittedCount > 0)
            yield return "uncommitted files";
    }

    private static string MarkOf(WaitingDeployment waiting) => waiting.ChangeMark is { } mark ? $", {mark.Replace('-', ' ')}" : "";

    private static string FreezeOf(DeployedGroup group) =>
        group.FrozenExcept.Count == 0 ? "frozen" : $"frozen except under {string.Join(" or ", group.FrozenExcept)}";

    private static string StateOf(DeployedGroup group, DeployedRun live)
    {
        List<string> words = [live.Outcome == "succeeded" ? "live" : $"live ({live.Outcome.Replace('-', ' ')})"];
        words.AddRange(MarksOf(live));
        if (live.RestoredAt is not null)
            words.Add("last known before a restore");
        if (group.DiffersFrom is not null)
            words.Add($"differs from {group.DiffersFrom}");
        if (group.Frozen)
            words.Add(FreezeOf(group));
        return string.Join(", ", words);
    }

    private static string StateOf(DeployedGroup group, WaitingDeployment waiting)
    {
        if (!waiting.NeedsVotes)
            return group.Frozen ? $"waiting to start, {FreezeOf(group)}" : "waiting to start";

        return waiting.WaitingOn.Count == 0 ? "waiting for an approver" : $"waiting for {NamesOf(waiting.WaitingOn)}";
    }

    private static string ApprovalOf(DeployedRun run) => run.Cause switch
    {
        null => "(unknown)",
        "votes" => NamesOf(run.ApprovedBy),
        "auto" => "(automatic)",
        _ => $"({run.Cause}) {NamesOf(run.ApprovedBy)}".TrimEnd(),
    };

    private static string NamesOf(IEnumerable<string> principals) =>
        string.Join(", ", principals.Select(name => name.StartsWith("user:", StringComparison.Ordinal) ? name["user:".Length..] : name));
}
