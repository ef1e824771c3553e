using System.Text.Json;
using Approvals.Domain.Audit;
using Approvals.Domain.Principals;

namespace Approvals.Domain.PersonalData;

/// <summary>Replaces the names of erased people in the payloads of a request that has kept its content.</summary>
public sealed class Pseudonyms
{
    private readonly List<(PersonMentions Person, string Name)> replacements;

    private Pseudonyms(IEnumerable<ApprovalEvent.Pseudonymized> events) =>
        replacements = [.. events.Select(renamed => (new PersonMentions(renamed.Person), renamed.Pseudonym.Name))];

    public static Pseudonyms None { get; } = new([]);

    /// <summary>A name that does not reveal the ID from which it is derived.</summary>
    public static Principal For(Guid id) => Principal.User($"(erased {HashChain.Sha256($"pseudonym:{id}")[..8]})");

    /// <param name="rows">The audit log of one request, up to its newest row.</param>
    public static Pseudonyms In(IEnumerable<JournalRow> rows) =>
        new(rows.Where(row => row.Type == EventTypes.Pseudonymized).Select(Read).OfType<ApprovalEvent.Pseudonymized>());

    public string Apply(string payload) => replacements.Aggregate(payload, (text, next) => next.Person.Replace(text, next.Name));

    /// <summary>The row for display. Its payload no longer matches its hash.</summary>
    public JournalRow Apply(JournalRow row) =>
        replacements.Count == 0 || row.Payload is null ? row : row with { Payload = Apply(row.Payload) };

    private static ApprovalEvent? Read(JournalRow row)
    {
        try
        {
            return row.Payload is null ? null : EventCodec.Read(Guid.Empty, row.Version, row.At, row.Payload).Event;
        }
        catch (Exception unreadable) when (unreadable is JsonException or FormatException)
        {
            // Verification reports a damaged row.
            return null;
        }
    }
}
