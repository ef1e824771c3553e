using System.CommandLine;
using Approvals.Storage;
using Approvals.Storage.Backups;

namespace Approvals.Host.Operations.Commands;

/// <summary><c>db restore</c> replaces a SQLite database with a backup, and lists the changes to redo.</summary>
internal static class RestoreCommand
{
    private const int ItemsPerTask = 20;

    public static Command Build(CommandContext context)
    {
        var file = new Argument<string>("FILE") { Description = "The backup file to restore. It is not changed." };
        var command = new Command("restore", "Verify a SQLite backup, move the database aside, and restore it. Stop the server first.");
        command.Add(file);
        command.SetAction((parsed, cancellationToken) => context.RunAsync(async () =>
        {
            var result = await RestoreAsync(context, parsed.GetValue(file)!, cancellationToken);
            context.Progress.Clear();
            foreach (var line in Describe(result))
                await context.Output.WriteLineAsync(line);
            return ExitCodes.Ok;
        }));
        return command;
    }

    private static async Task<RestoreResult> RestoreAsync(CommandContext context, string backup, CancellationToken cancellationToken)
    {
        var options = context.Settings.Database;
        var observer = BackupCommand.ObserverOf(context);
        try
        {
            // On another thread, because Ctrl-C is handled only after the action has yielded.
            return await Task.Run(() => SqliteRestore.RunAsync(options, backup, observer, cancellationToken), cancellationToken);
        }
        catch (SchemaException refusal)
        {
            throw new SchemaException($"The backup was not restored, and nothing was changed. {refusal.Message}", refusal);
        }
    }

    private static IEnumerable<string> Describe(RestoreResult result)
    {
        yield return $"Verified the backup and restored it to {result.Database}.";
        if (Environment.IsPrivilegedProcess && !OperatingSystem.IsWindows())
            yield return "The file belongs to root. If the server runs as another user, make that user the owner of the database's files.";
        if (result.Redo is not { } redo)
        {
            yield return "There was no previous database to compare. Before you let clients in, redo every revocation, deactivation,";
            yield return "erasure and policy change since the backup. See \"After a restore\" in the backup guide.";
            yield break;
        }

        yield return $"The previous database is in {result.PreviousFolder}. Delete that folder when you no longer need it.";
        if (redo is { Tasks.Count: 0, Unknown.Count: 0 })
        {
            yield return "The comparison with the previous database found nothing to redo.";
            yield break;
        }

        yield return "";
        yield return "The restore undid the changes since the backup. Redo them before you let clients in.";
        foreach (var line in redo.Lines(result.RedoFile is null ? int.MaxValue : ItemsPerTask))
            yield return line;
        if (result.RedoFile is { } file)
            yield return $"The complete list is in {file}.";
    }
}
