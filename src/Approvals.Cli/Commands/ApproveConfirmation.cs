using Approvals.Cli.Output;
using Approvals.Cli.Service;
using Approvals.Client.Contracts;
using Approvals.Common.Text;
using Spectre.Console;

namespace Approvals.Cli.Commands;

/// <summary>Shows the warnings and fixed values before an approval. A person at a terminal must confirm, and a script continues.</summary>
internal static class ApproveConfirmation
{
    /// <returns>False if the person declined.</returns>
    public static async Task<bool> AskAsync(Terminal terminal, ServiceApi api, Approval approval, CancellationToken cancellationToken)
    {
        if (approval.Status != ApprovalStatus.Pending)
            return true;
        if (approval.NotBefore is { } start)
            terminal.Tell($"Start time: {Format.Time(start)} ({Format.Distance(start)})");
        if (approval.WindowEnd is { } end)
            terminal.Tell($"Start by: {Format.Time(end)} ({Format.Distance(end)})");
        var rules = ApprovalView.UncheckedRules(approval.Unchecked);
        if (rules is not null)
            terminal.Tell(new Rows(rules));
        var warnings = await ReadWarningsAsync(terminal, api, approval, cancellationToken);
        foreach (var warning in warnings)
            terminal.Tell($"Warning: {HiddenCharacters.MarkLine(warning)}");
        var values = ApprovalView.ValuesOf(approval, approval.FixedInputs);
        if (values is not null)
            terminal.Tell(new Rows(new Text("You approve these values, which an earlier approver chose:"), values));
        var hasWarning = rules is not null || warnings.Count > 0;
        if ((!hasWarning && values is null) || !terminal.CanAsk)
            return true;
        var answer = await terminal.AskAsync(hasWarning ? "Approve anyway? [y/N]" : "Approve? [y/N]", cancellationToken);
        return answer?.Trim().ToUpperInvariant() is "Y" or "YES";
    }

    private static async Task<List<string>> ReadWarningsAsync(
        Terminal terminal, ServiceApi api, Approval approval, CancellationToken cancellationToken)
    {
        var answer = await api.GetAsync($"api/approvals/{approval.Id}/vote-warning", AnswerJson.Default.VoteWarning, cancellationToken);
        if (answer.Note is { } note)
            terminal.Tell(HiddenCharacters.MarkLine(note));
        return [.. answer.Notices ?? [], .. (answer.ClaimWarnings ?? []).Append(answer.Warning).OfType<string>()];
    }
}
