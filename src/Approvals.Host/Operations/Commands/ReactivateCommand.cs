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
            var retirement = await RequireRetiredAsync(database, cancellationToken);
            var wasUsed = parsed.GetValue(successor) == Used;
            await ReactivateAsync(context, wasUsed, cancellationToken);
            var own = database.Locate();
            foreach (var line in wasUsed ? DescribeUsed(retirement.Successor, own) : DescribeUnused(retirement.Successor, own))
                await context.Output.WriteLineAsync(line);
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

    private static async Task<Retirement> RequireRetiredAsync(DatabaseOptions database, CancellationToken cancellationToken)
    {
        await using var storage = AuditCommand.Open(database);
        return (await storage.GetRequiredService<ISchema>().CompareAsync(cancellationToken)).Retirement
            ?? throw new InvalidOperationException(
                "The configured database is not retired, so nothing was changed. Check Database:ConnectionString. "
                + "To record that a copy of this database was used, run 'db carry-over --none'.");
    }

    private static async Task ReactivateAsync(CommandContext context, bool wasUsed, CancellationToken cancellationToken)
    {
        var database = context.Settings.Database;
        if (wasUsed)
        {
            await new CarryOver(AuditCommand.Open).RunAsync(
                database, previous: null, earlierFiles: [], context.Progress.Report, cancellationToken);
            context.Progress.Clear();
        }

        await using var storage = AuditCommand.Open(database);
        await DatabaseRetirement.ReactivateAsync(storage, wasUsed, cancellationToken);
    }

    private static IEnumerable<string> DescribeUnused(DatabaseLocation? successor, DatabaseLocation own)
    {
        yield return "Nodes can start on this database again.";
        // After a restore, this database usually returns to the successor's location, which must not be named for deletion.
        if (successor is null || successor == own)
        {
            yield return "Warning: If you kept the successor, delete it now. A node on it could start the same approvals again.";
            yield break;
        }

        yield return $"Warning: The successor is {successor.Description}. A node on it could start the same approvals again.";
        yield return "Delete the successor now, unless this database has taken its place.";
    }

    private static IEnumerable<string> DescribeUsed(DatabaseLocation? successor, DatabaseLocation own)
    {
        yield return "Nodes can start on this database again. Never run nodes on both this database and its successor.";
        if (successor is not null)
            yield return $"The successor was written to {successor.Description}.";
        yield return "Earlier approvals, allowances, sessions and invitation links have expired.";
        yield return "Earlier pending requests show a notice, and are never approved by their timeout.";
        yield return "This database lacks the successor's changes, such as a freeze, a key revocation or an erasure.";
        yield return $"To keep them, do not start a node yet: {RouteFrom(successor, own)}.";
        yield return "Otherwise, check every 'Administration log entry' and 'Restriction on request' in the successor's server log.";
    }

    private static string RouteFrom(DatabaseLocation? successor, DatabaseLocation own)
    {
        if (successor?.Provider != own.Provider)
            return "copy the successor to an empty database with 'db copy', and use that database instead";
        return own.Provider == DatabaseOptions.Postgres
            ? "run 'db carry-over --from' with the successor's connection string"
            : "move this database's files aside, put the successor's files back, and run 'db restore' with this database as the file";
    }
}
