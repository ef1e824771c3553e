using System.CommandLine;
using Approvals.Storage;
using Approvals.Storage.Backups;

namespace Approvals.Host.Operations.Commands;

/// <summary><c>db carry-over</c> completes the restore of a PostgreSQL database, or records an incomplete restore.</summary>
internal static class CarryOverCommand
{
    private const int ItemsPerTask = 20;

    public static Command Build(CommandContext context)
    {
        var from = new Option<string?>("--from") { Description = "The connection string or URL of the previous database." };
        var none = new Option<bool>("--none") { Description = "The previous database is gone. Earlier approvals expire." };
        var command = new Command("carry-over", "Apply the restrictions of the previous database to a restored one. Stop all nodes first.")
        {
            from, none,
        };
        command.SetAction((parsed, cancellationToken) => context.RunAsync(async () =>
        {
            var restored = context.Settings.Database;
            if (parsed.GetValue(none) == parsed.GetValue(from) is not null)
                throw new InvalidOperationException("Name the previous database with --from, or add --none if it is gone.");
            if (restored.Provider != DatabaseOptions.Postgres && !parsed.GetValue(none))
                throw new InvalidOperationException("--from supports only PostgreSQL. For SQLite, 'db restore' does the same.");
            if (restored.IsFileMissing())
                throw new InvalidOperationException("The configured database does not exist. Check Database:ConnectionString.");
            var carryOver = new CarryOver(AuditCommand.Open);
            if (parsed.GetValue(none) && await carryOver.TryReviewAsync(restored, cancellationToken))
            {
                await context.Output.WriteLineAsync("Confirmed the restore that the nodes recorded. The health check passes again.");
                return ExitCodes.Ok;
            }

            var previous = parsed.GetValue(from) is { } text ? DatabaseArgument.ReadPostgres(text) : null;
            var result = await carryOver.RunAsync(restored, previous, earlierFiles: [], context.Progress.Report, cancellationToken);
            context.Progress.Clear();
            foreach (var line in Describe(result, result.Lost, isListSaved: false))
                await context.Output.WriteLineAsync(line);
            if (!result.CanBeCorrected)
                return ExitCodes.Ok;
            await context.Output.WriteLineAsync(
                "Until a node starts, you can correct --from and complete the restore. If the previous database is gone, use --none.");
            return ExitCodes.Failed;
        }));
        return command;
    }

    public static IEnumerable<string> Describe(CarryOverResult result, RedoList? lost, bool isListSaved)
    {
        if (result.Lost is not null)
            yield return result.Carried.Count == 0 ? "No restriction had to be carried over." : "Carried over from the previous database:";
        foreach (var (subject, count) in result.Carried)
            yield return $"  {subject}: {count}";
        if (result.Doubt is not null)
            yield return result.Doubt;
        if (result.Unreadable.Count > 0)
        {
            yield return "The previous database is damaged or unrelated. "
                + $"Not carried over: {string.Join(", ", result.Unreadable)}.";
        }

        if (!result.IsComplete)
        {
            yield return "The restore is incomplete. Earlier approvals, allowances, sessions and invitation links have expired.";
            yield return "Earlier pending requests show a notice, and are never approved by their timeout.";
            yield return "Any change since the backup may be undone, such as a freeze, a key revocation or an erasure.";
            yield return "Before you let clients in, check every 'Administration log entry' and 'Restriction on request' "
                + "in the server's log since the backup. See the restore guide.";
        }

        foreach (var line in ReactivateCommand.Describe(result.Retirement, "previous"))
            yield return line;
        foreach (var line in lost?.Lines(isListSaved ? ItemsPerTask : int.MaxValue) ?? [])
            yield return line;
    }
}
