using System.CommandLine;
using System.Globalization;
using System.IO.Compression;
using System.Text.Json;
using Approvals.Cli.Arguments;
using Approvals.Cli.Evidence;
using Approvals.Cli.Output;
using Approvals.Client;
using Spectre.Console;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals audit verify-export</c>: verifies an evidence archive without the server.</summary>
internal static class VerifyExportCommand
{
    private const int ProgressEvery = 10_000;

    public static Command Build(Session session)
    {
        var file = new Argument<string>("FILE") { Description = "The ZIP file from the Audit page or GET /api/audit/export." };
        var keys = new Option<string>("--jwks") { Description = "A file with the server's public keys, saved from /.well-known/jwks.json.", HelpName = "KEYS", Required = true };
        var command = new Command("verify-export", "Verify an evidence export offline. Exits with 1 if any record was changed, removed or added.") { file, keys };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var path = parsed.GetValue(file)!;
            if (!File.Exists(path))
                throw new UsageException($"The file {path} does not exist.");
            var summary = await VerifyAsync(path, await session.Terminal.ReadAsync(parsed.GetValue(keys)!, cancellationToken), session.Terminal, cancellationToken);
            session.Print(parsed, View(summary), () => JsonSerializer.Serialize(summary, EvidenceJson.Default.EvidenceSummary));
            return ExitCodes.Ok;
        });
        return command;
    }

    private static async Task<EvidenceSummary> VerifyAsync(string path, string keySet, Terminal terminal, CancellationToken cancellationToken)
    {
        var reported = 0L;
        try
        {
            await using var archive = await ZipFile.OpenReadAsync(path, cancellationToken);
            return await new EvidenceVerifier(archive, keySet, Report).VerifyAsync(cancellationToken);
        }
        catch (Exception invalid) when (invalid is InvalidDataException or ReceiptException or JsonException)
        {
            throw new InvalidOperationException("Verification failed: " + invalid.Message, invalid);
        }

        void Report(long done, long total)
        {
            if (done / ProgressEvery > reported / ProgressEvery)
                terminal.Tell($"Verified {Count(done)} of {Count(total)} requests.");
            reported = done;
        }
    }

    private static Grid View(EvidenceSummary summary) => Format.Facts(
        ("Archive", new Text("valid", new Style(Color.Green))),
        ("Decided from", Format.Text(Format.Time(summary.From))),
        ("Decided before", Format.Text(Format.Time(summary.To))),
        ("Exported", Format.Text($"{Format.Time(summary.CreatedAt)} by {summary.CreatedBy}")),
        ("Requests", Format.Text(Count(summary.Requests) + (summary.Erased > 0 ? $" ({Count(summary.Erased)} erased, without a receipt)" : ""))),
        ("Policy changes", Format.Text(Count(summary.PolicyChanges))),
        ("Administration entries", Format.Text(Count(summary.AdministrationEntries))),
        ("Exceptions", Format.Text(summary.Exceptions is { } exceptions ? Count(exceptions) : "not in this export")),
        ("Signed roots", Format.Text(Count(summary.Roots))));

    private static string Count(long number) => number.ToString("N0", CultureInfo.InvariantCulture);
}
