using System.CommandLine;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Approvals.Cli.Arguments;
using Approvals.Cli.Output;
using Approvals.Client.Contracts;
using Spectre.Console;

namespace Approvals.Cli.Commands;

/// <summary><c>approvals audit</c>: the events of one approval over the API, or the whole journal in the database.</summary>
internal static class AuditCommands
{
    public static Command Build(Session session) => new("audit", "Inspect, verify and export the audit log.") { Show(session), HostCommands.AuditVerify(session), HostCommands.AuditExport(session) };

    private static Command Show(Session session)
    {
        var id = ApprovalId.Argument();
        var command = new Command("show", "Show the audit events of a request and verify their hash chain. Exits with 1 if the chain is broken.") { id };
        command.SetAction(async (parsed, cancellationToken) =>
        {
            var entries = await session.Client(parsed).AuditAsync(parsed.GetValue(id), cancellationToken);
            var table = Format.Table("Version", "At", "Event", "Actor", "Channel", "Hash");
            foreach (var entry in entries)
                table.AddRow(Format.Cell(entry.Version), Format.Cell(Format.Time(entry.At)), Format.Cell(entry.Type), Format.Cell(entry.Actor), Format.Cell(entry.Channel), Format.Cell(entry.Hash));
            session.Print(parsed, table);
            if (AuditChain.FaultOf(parsed.GetValue(id), entries) is { } fault)
                throw new InvalidOperationException("The hash chain is broken: " + fault);
            return ExitCodes.Ok;
        });
        return command;
    }
}

/// <summary>Computes the hash chain of one approval again, from what the service answers.</summary>
internal static class AuditChain
{
    private static readonly string Genesis = new('0', 64);

    /// <returns>A sentence about the first fault; null if the chain is whole.</returns>
    public static string? FaultOf(Guid id, IReadOnlyList<AuditEntry> entries)
    {
        var (version, previous) = (0, Genesis);
        foreach (var entry in entries)
        {
            if (entry.Version != ++version)
                return $"Version {version} is missing.";
            if (entry.PrevHash != previous || entry.Hash != Sha256(previous + entry.Record))
                return $"The hash of version {version} does not match the previous entry.";
            using var record = JsonDocument.Parse(entry.Record);
            if (record.RootElement.GetProperty("approvalId").GetGuid() != id || record.RootElement.GetProperty("version").GetInt32() != version)
                return $"The record of version {version} belongs to a different entry.";
            // A payload is null after an erasure, and when it has a client address that the caller may not see. The hash covers it all the same.
            if (entry.Payload is { } payload && record.RootElement.GetProperty("payloadHash").GetString() != Sha256(payload))
                return $"The payload of version {version} was modified.";
            previous = entry.Hash;
        }

        return version == 0 ? "No events were found." : null;
    }

    private static string Sha256(string text) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)));
}
