using System.Globalization;
using System.Text.Json;

namespace Approvals.Cli.Evidence;

/// <summary>Recomputes the hash chain of the administration log in an evidence archive, one line at a time.</summary>
internal sealed class AdminLogChain
{
    private readonly HashSet<AdminLogHead> entries = [];

    /// <summary>The hashes of the payloads that differ from their records, until an erasure accounts for them.</summary>
    private readonly Dictionary<long, string> rewritten = [];

    /// <summary>The last entry, or null before the first.</summary>
    public AdminLogHead? Head { get; private set; }

    public bool Contains(AdminLogHead entry) => entries.Contains(entry);

    /// <exception cref="InvalidDataException">The entry does not continue the chain.</exception>
    public void Add(string line)
    {
        var entry = JsonElement.Parse(line);
        var position = (Head?.Position ?? 0) + 1;
        var previous = Head?.Hash ?? AuditChain.Genesis;
        var hash = AuditChain.Sha256(previous + TextOf(entry, "record"));
        Require(entry.GetProperty("position").GetInt64() == position, position, "is missing");
        Require(TextOf(entry, "prevHash") == previous && TextOf(entry, "hash") == hash, position, "does not match the previous entry");
        var record = JsonElement.Parse(TextOf(entry, "record")!);
        var payload = JsonElement.Parse(TextOf(entry, "payload")!);
        Require(Agree(entry, record, "position", "type", "at", "approvalId"), position, "does not match its record");
        Require(Agree(entry, payload, "actor", "subject"), position, "does not match its payload");
        if (TextOf(record, "type") == "person.erased" && record.TryGetProperty("erased", out var erased))
            AccountFor(erased);
        if (AuditChain.Sha256(TextOf(entry, "payload")!) is var payloadHash && payloadHash != TextOf(record, "payloadHash"))
            rewritten[position] = payloadHash;
        Head = new AdminLogHead(position, hash);
        entries.Add(Head);
    }

    /// <exception cref="InvalidDataException">A payload was modified, and not by an erasure.</exception>
    public void Complete() => Require(rewritten.Count == 0, rewritten.Keys.FirstOrDefault(), "has a modified payload");

    private static string? TextOf(JsonElement value, string name) => value.GetProperty(name).GetString();

    private static bool Agree(JsonElement entry, JsonElement part, params string[] names) =>
        part.ValueKind == JsonValueKind.Object
        && names.All(name => part.TryGetProperty(name, out var value) && JsonElement.DeepEquals(entry.GetProperty(name), value));

    private static void Require(bool isTrue, long position, string problem)
    {
        if (!isTrue)
            throw new InvalidDataException($"Entry {position} of the administration log {problem}.");
    }

    private void AccountFor(JsonElement erased)
    {
        foreach (var entry in erased.EnumerateObject())
        {
            var position = long.Parse(entry.Name, CultureInfo.InvariantCulture);
            if (rewritten.GetValueOrDefault(position) == entry.Value.GetString())
                rewritten.Remove(position);
        }
    }
}
