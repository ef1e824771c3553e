using System.CommandLine;
using Approvals.Application.Journal;
using Approvals.Storage;
using Approvals.Storage.Backups;

namespace Approvals.Host.Operations.Commands;

/// <summary><c>db reactivate</c> lets nodes start again on a database that a copy or a restore has retired.</summary>
internal static class ReactivateCommand
{
    private const string Used = "used";

    public static Command Build(CommandContext context)
    {
        var successor = new Option<string>("--successor")
        {
            Description = "Whether a server has used the copy or the restored database. If so, earlier approvals expire.",
            HelpName = "used|unused",
            Required = true,
        };
        successor.AcceptOnlyFromAmong(Used, "unused");
        var command = new Command("reactivate", "Return to a database that was copied or replaced. Stop the successor's nodes first.")
        {
            successor,
        };
        command.SetAction((parsed, cancellationToken) => context.RunAsync(async () =>
        {
            var database = context.Settings.Database;
            await RequireRetiredAsync(database, cancellationToken);
            if (parsed.GetValue(successor) == Used)
                await RecordRestoreAsync(context, cancellationToken);
            else
                await RemoveMarkAsync(database, cancellationToken);
            await context.Output.WriteLineAsync("Nodes can start on this database again. Never start a node on its successor.");
            return ExitCodes.Ok;
        }));
        return command;
    }

    /// <summary>Says whether a copy or a restore has retired the database that it has read.</summary>
    /// <param name="role">The word for that database, such as <c>source</c>.</param>
    public static IEnumerable<string> Describe(RetirementResult? result, string role)
    {
        if (result is null)
            yield break;
        if (result.Failure is { } failure)
        {
            yield return $"Warning: The {role} database could not be marked as retired: {failure.TrimEnd('.')}.";
            yield return "Make sure that no node uses it again, because approvals could start twice.";
            yield break;
        }

        yield return $"The {role} database is retired, so no node starts on it. To return to it, configure it again and run one of these:";
        yield return "  approvals-server db reactivate --successor unused  (no server has used the new database)";
        yield return "  approvals-server db reactivate --successor used    (earlier approvals expire)";
    }

    private static async Task RequireRetiredAsync(DatabaseOptions database, CancellationToken cancellationToken)
    {
        await using var storage = AuditCommand.Open(database);
        if ((await storage.GetRequiredService<ISchema>().CompareAsync(cancellationToken)).Retirement is null)
        {
            throw new InvalidOperationException(
                "The configured database is not retired, so nothing was changed. Check Database:ConnectionString. "
                + "To record that a copy of this database was used, run 'db carry-over --none'.");
        }
    }

    private static async Task RemoveMarkAsync(DatabaseOptions database, CancellationToken cancellationToken)
    {
        await using var storage = AuditCommand.Open(database);
        await DatabaseRetirement.ReactivateAsync(storage, cancellationToken);
    }

    private static async Task RecordRestoreAsync(CommandContext context, CancellationToken cancellationToken)
    {
        var result = await new CarryOver(AuditCommand.Open).RunAsync(
            context.Settings.Database, previous: null, earlierFiles: [], context.Progress.Report, cancellationToken);
        context.Progress.Clear();
        foreach (var line in CarryOverCommand.Describe(result, lost: null, isListSaved: false))
            await context.Output.WriteLineAsync(line);
    }
}
