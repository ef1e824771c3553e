using System.CommandLine;
using Approvals.Application.Audit;
using Approvals.Application.Journal;
using Approvals.Storage;
using Approvals.Storage.Maintenance;

namespace Approvals.Host.Operations.Commands;

/// <summary>
/// <c>db migrate</c> brings the schema up to date, as the service does when it starts, or takes migrations back. <c>db copy</c> moves from SQLite to
/// PostgreSQL or back. <c>db backup</c> writes a copy of a SQLite database that is in use.
/// </summary>
internal static class DatabaseCommand
{
    public static Command Build(CommandContext context) => new("db", "Upgrade, copy or back up the database.") { Migrate(context), Copy(context), Backup(context) };

    private static Command Migrate(CommandContext context)
    {
        var dryRun = new Option<bool>("--dry-run") { Description = "Only say what would be done." };
        var version = new Option<int?>("--to") { Description = "Take back the migrations after this one, so that an older program can start. The service must not run." };
        var allowDataLoss = new Option<bool>("--allow-data-loss") { Description = "With --to: roll back even if that removes data or leaves approvals that the older version cannot read." };
        var command = new Command("migrate", "Bring the schema up to date.") { dryRun, version, allowDataLoss };
        command.SetAction((parsed, cancellationToken) => context.RunAsync(async () =>
        {
            if (parsed.GetValue(allowDataLoss) && parsed.GetValue(version) is null)
                throw new InvalidOperationException("--allow-data-loss requires --to.");
            await using var services = new ServiceCollection().AddStorage(context.Settings.Database).BuildServiceProvider();
            var schema = services.GetRequiredService<ISchema>();
            if (parsed.GetValue(version) is { } last)
            {
                if (parsed.GetValue(dryRun))
                    throw new InvalidOperationException("--dry-run is for the way up: --to takes back every migration with a greater number.");
                try
                {
                    return await ListAsync("taken back", await schema.RevertAsync(last, parsed.GetValue(allowDataLoss), cancellationToken));
                }
                catch (DataLossException refusal)
                {
                    await context.Errors.WriteLineAsync(refusal.Message);
                    foreach (var loss in refusal.Losses)
                        await context.Errors.WriteLineAsync($"  {loss.Migration}: {loss.Data}: {loss.Count}. {loss.Effect}");
                    await context.Errors.WriteLineAsync("To roll back anyway, back up the database and add --allow-data-loss.");
                    return ExitCodes.Failed;
                }
            }

            var isDryRun = parsed.GetValue(dryRun);
            var difference = isDryRun ? await schema.CompareAsync(cancellationToken) : await schema.PrepareAsync(cancellationToken, context.Progress.Report);
            context.Progress.Clear();
            foreach (var migration in difference.Newer)
                await context.Output.WriteLineAsync($"{migration} is of a newer version, and this version works with it");
            return await ListAsync(isDryRun ? "would be applied" : "applied", difference.Missing);
        }));
        return command;

        async Task<int> ListAsync(string what, IReadOnlyList<string> migrations)
        {
            foreach (var migration in migrations)
                await context.Output.WriteLineAsync($"{migration} {what}");
            if (migrations.Count == 0)
                await context.Output.WriteLineAsync("Nothing to do.");
            return ExitCodes.Ok;
        }
    }

    private static Command Copy(CommandContext context)
    {
        const string Form = "sqlite:FILE or postgres:CONNECTION-STRING; without it, the database of the settings.";
        var from = new Option<string?>("--from") { Description = Form };
        var to = new Option<string?>("--to") { Description = Form };
        var command = new Command("copy", "Copy everything into an empty database of the other kind, and verify the copy. The service must not run.") { from, to };
        command.SetAction((parsed, cancellationToken) => context.RunAsync(async () =>
        {
            await using var source = AuditCommand.Open(OptionsOf(parsed.GetValue(from)));
            await using var target = AuditCommand.Open(OptionsOf(parsed.GetValue(to)));
            var rows = await DatabaseCopy.RunAsync(source, target, cancellationToken);
            foreach (var (table, count) in rows.Where(table => table.Value > 0))
                await context.Output.WriteLineAsync($"{table} {count} rows");
            var verified = await target.GetRequiredService<JournalAudit>().VerifyAsync(AuditEvidence.None, context.Progress.Report, cancellationToken);
            context.Progress.Clear();
            return await AuditCommand.ReportAsync(verified, [], context.Output);
        }));
        return command;

        DatabaseOptions OptionsOf(string? text) => text?.Split(':', 2) switch
        {
            null => context.Settings.Database,
            [DatabaseOptions.Sqlite or DatabaseOptions.Postgres, { Length: > 0 } connection] parts => new DatabaseOptions { Provider = parts[0], ConnectionString = connection },
            _ => throw new InvalidOperationException($"'{text.Split(':')[0]}' is not a database: name it as sqlite:FILE or postgres:CONNECTION-STRING."),
        };
    }

    private static Command Backup(CommandContext context)
    {
        var file = new Argument<string>("FILE") { Description = "The file to write; it must not exist." };
        var command = new Command("backup", "Write a copy of the SQLite database. The service may run.") { file };
        command.SetAction((parsed, _) => context.RunAsync(() =>
        {
            SqliteBackup.Write(context.Settings.Database, parsed.GetValue(file)!);
            return Task.FromResult(ExitCodes.Ok);
        }));
        return command;
    }
}
