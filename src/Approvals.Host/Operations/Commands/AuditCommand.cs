using System.CommandLine;
using System.CommandLine.Parsing;
using System.Text.Json;
using Approvals.Actors.Audit;
using Approvals.Application.Audit;
using Approvals.Application.Changes;
using Approvals.Application.Journal;
using Approvals.Application.Signing;
using Approvals.Storage;

namespace Approvals.Host.Operations.Commands;

/// <summary>
/// <c>audit verify</c> checks the hash chains of the journal, and compares them with the approvals, with the signed roots and with an export.
/// <c>audit export</c> writes the journal and its roots. Both only read, and the service may run at the same time.
/// </summary>
internal static class AuditCommand
{
    public static Command Build(CommandContext context) => new("audit", "Verify or export the audit log.") { Verify(context), Export(context) };

    private static Command Verify(CommandContext context)
    {
        var id = new Argument<Guid?>("ID") { Description = "The ID of an approval. Defaults to all approvals.", Arity = ArgumentArity.ZeroOrOne, CustomParser = ReadId };
        var roots = new Option<string?>("--roots") { Description = "An audit export, or a copy of Audit:RootsDirectory, to compare against. Store it where users with write access to the database cannot modify it." };
        var keys = new Option<string?>("--jwks") { Description = "The key set that signed the roots, saved from /.well-known/jwks.json. Defaults to the keys in the database." };
        var command = new Command("verify", "Check the audit log for entries that were modified, removed, added, or replaced.") { id, roots, keys };
        command.SetAction((parsed, cancellationToken) => context.RunAsync(() => ReadAsync(context.Settings.Database, async services =>
        {
            var keySet = parsed.GetValue(keys) is { } path
                ? JsonSerializer.Deserialize(await File.ReadAllTextAsync(path, cancellationToken), AuditJson.Default.JsonWebKeySet)!
                : await KeySetAsync(services.GetRequiredService<ISigningKeyStore>(), cancellationToken);
            var copy = parsed.GetValue(roots);
            var book = RootComparison.Read(
                await services.GetRequiredService<IAuditRootStore>().AllAsync(cancellationToken),
                copy is null ? [] : await AuditFile.ReadRootsAsync(copy, cancellationToken), keySet);
            var audit = services.GetRequiredService<JournalAudit>();
            var exported = copy is null ? AuditEvidence.None.Rows : AuditFile.ReadRowsAsync(copy, cancellationToken);
            var evidence = new AuditEvidence(book.Roots, exported.Where(row => row.ApprovalId != AuditFile.AdminLogId));
            context.Progress.Events = await services.GetRequiredService<IEventLog>().NewestAsync(cancellationToken);
            var result = parsed.GetValue(id) is { } one
                ? await audit.VerifyAsync(one, evidence, cancellationToken)
                : await audit.VerifyAsync(evidence, context.Progress.Report, cancellationToken);
            context.Progress.Clear();
            if (result is null)
                throw new InvalidOperationException("The approval does not exist.");
            if (parsed.GetValue(id) is not null)
                return await ReportAsync(result, [], context.Output);
            var lastExported = await exported.Where(row => row.ApprovalId == AuditFile.AdminLogId)
                .Select(row => new AdminLogHead(row.Version, row.Hash))
                .MaxByAsync(head => head.Position, cancellationToken: cancellationToken);
            var adminFaults = await services.GetRequiredService<AdminLogAudit>().VerifyAsync(book.Roots, lastExported, cancellationToken);
            return await ReportAsync(result, [.. adminFaults, .. book.Faults], context.Output);
        })));
        return command;
    }

    private static Command Export(CommandContext context)
    {
        var hashes = new Option<bool>("--hashes") { Description = "Export only hashes, with no personal data. This is sufficient for 'audit verify --roots'." };
        var after = new Option<FeedCursor?>("--after")
        {
            Description = "Export only newer entries, without roots. Pass 0 at first, and then the cursor of the last line.",
            HelpName = "POSITION",
            CustomParser = ReadCursor,
        };
        var command = new Command("export", "Export the audit log and its signed roots as JSON Lines.") { hashes, after };
        command.Validators.Add(result =>
        {
            if (result.GetResult(after) is not null && result.GetValue(hashes))
                result.AddError("--after cannot be combined with --hashes.");
        });
        command.SetAction((parsed, cancellationToken) => context.RunAsync(() => ReadAsync(context.Settings.Database, async services =>
        {
            if (parsed.GetValue(after) is { } cursor)
            {
                await foreach (var line in services.GetRequiredService<AuditFeed>().ReadAsync(cursor, cancellationToken))
                    await context.Output.WriteLineAsync(line);
                return ExitCodes.Ok;
            }

            var keySet = await KeySetAsync(services.GetRequiredService<ISigningKeyStore>(), cancellationToken);
            // A root that nobody can read has no place, and 'audit verify' reports it.
            var roots = new Queue<(SignedRoot Signed, long Position)>((await services.GetRequiredService<IAuditRootStore>().AllAsync(cancellationToken))
                .Select(signed => (signed, SignedRoots.Read(signed.Text, keySet)?.Position ?? -1)).Where(root => root.Item2 >= 0));
            context.Progress.Events = await services.GetRequiredService<IEventLog>().NewestAsync(cancellationToken);
            var count = 0L;
            var position = 0L;
            await foreach (var row in services.GetRequiredService<IJournalExport>().ReadAsync(cancellationToken))
            {
                while (roots.TryPeek(out var root) && root.Position < row.Position)
                    await context.Output.WriteLineAsync(AuditFile.LineOf(roots.Dequeue().Signed));
                await context.Output.WriteLineAsync(LineOf(row, parsed.GetValue(hashes)));
                position = row.Position;
                count++;
                // In a terminal the rows themselves show how far the export is.
                if (Console.IsOutputRedirected)
                    context.Progress.Report(count, "events written");
            }

            await foreach (var row in services.GetRequiredService<IAdminLogReader>().ReadAsync(0, cancellationToken))
                await context.Output.WriteLineAsync(LineOf(AuditFile.AsEvent(row, position), parsed.GetValue(hashes)));
            foreach (var (signed, _) in roots)
                await context.Output.WriteLineAsync(AuditFile.LineOf(signed));
            context.Progress.Clear();
            return ExitCodes.Ok;
        })));
        return command;
    }

    internal static ServiceProvider Open(DatabaseOptions database) => new ServiceCollection().AddStorage(database).AddJournalViewReader()
        .AddSingleton<JournalAudit>().AddSingleton<AdminLogAudit>().AddSingleton<AuditFeed>().BuildServiceProvider();

    internal static async Task<int> ReportAsync(JournalAuditResult result, IReadOnlyList<string> otherFaults, TextWriter output)
    {
        foreach (var fault in result.Faults)
            await output.WriteLineAsync($"{fault.ApprovalId} {fault.Text}");
        foreach (var fault in otherFaults)
            await output.WriteLineAsync(fault);
        foreach (var root in result.Roots)
            await output.WriteLineAsync($"root {root.Number} The audit log up to {Domain.Json.UtcJsonConverter.Text(root.At)} does not match what was signed.");
        var count = result.Faults.Count + otherFaults.Count + result.Roots.Count;
        await output.WriteLineAsync($"{result.Approvals} approvals, {result.Rows} events, {count} faults");
        return count == 0 ? ExitCodes.Ok : ExitCodes.Different;
    }

    /// <summary>The journal can also be read before a migration. If the tables for that are missing, the error says what to do.</summary>
    private static async Task<int> ReadAsync(DatabaseOptions database, Func<ServiceProvider, Task<int>> read)
    {
        await using var services = Open(database);
        try
        {
            return await read(services);
        }
        catch (JournalUnavailableException)
        {
            var schema = await services.GetRequiredService<ISchema>().CompareAsync(CancellationToken.None);
            if (schema.IsDatabaseNew)
                throw new SchemaException(SchemaDifference.NotFound);
            if (schema.Missing.Count > 0)
                throw new SchemaException("The database schema does not match this server version. Run 'db migrate' first.");
            throw;
        }
    }

    private static string LineOf(ExportedRow row, bool isHashOnly) =>
        isHashOnly ? AuditFile.LineOf(new KnownRow(row.ApprovalId, row.Row.Version, row.Row.Hash)) : AuditFile.LineOf(row);

    private static FeedCursor? ReadCursor(ArgumentResult argument)
    {
        var text = argument.Tokens[0].Value;
        var cursor = FeedCursor.Parse(text);
        if (cursor is null)
            argument.AddError($"'{text}' is not a valid position. Pass 0, or the cursor of an exported line, such as 48211:17.");
        return cursor;
    }

    private static Guid? ReadId(ArgumentResult argument)
    {
        if (argument.Tokens is not [var token, ..])
            return null;
        if (Guid.TryParse(token.Value, out var id))
            return id;
        argument.AddError($"'{token.Value}' is not a valid approval ID.");
        return null;
    }

    private static async Task<JsonWebKeySet> KeySetAsync(ISigningKeyStore store, CancellationToken cancellationToken) =>
        new([.. (await store.AllAsync(SigningKeyUse.Receipts, cancellationToken)).Select(row => JsonSerializer.Deserialize(row.PublicKey, SigningJson.Default.PublicJsonWebKey)!)]);
}
