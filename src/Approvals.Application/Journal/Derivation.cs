using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Audit;

namespace Approvals.Application.Journal;

/// <summary>What the journal says about a request. Both members are null if an erasure has removed the content of its events.</summary>
/// <param name="Entry">Everything that follows from the journal; null unless the hash chain verifies and has every payload.</param>
/// <param name="Fault">A sentence that says why the journal cannot be used.</param>
public sealed record Derivation(JournalEntry? Entry, string? Fault)
{
    /// <param name="rows">All rows in the order of versions.</param>
    /// <param name="head">The version and hash at which the chain must end; null if the stored ones are not to be trusted.</param>
    public static Derivation Of(Guid id, IReadOnlyList<JournalRow> rows, (int Version, string Hash)? head)
    {
        if (rows.Count == 0)
            return new Derivation(null, "The audit log has no entries for this request.");
        if (ChainVerifier.Fault(rows, head, id) is { } fault)
            return new Derivation(null, fault);
        if (rows.Any(row => row.Payload is null))
            return new Derivation(null, null);
        try
        {
            return new Derivation(JournalReplay.Run(id, rows), null);
        }
        catch (Exception unreadable) when (unreadable is FormatException or JsonException or InvalidOperationException)
        {
            return new Derivation(null, "The audit log contains an event that this server version cannot read.");
        }
    }

    /// <summary>Adds the IDs of recent commands, which only the stored state has. Without them, a retry could take effect twice.</summary>
    public Derivation With(IReadOnlyList<RecentCommand> recentCommands) =>
        Entry is null ? this : this with { Entry = Entry with { After = Entry.After with { RecentCommands = recentCommands } } };
}
