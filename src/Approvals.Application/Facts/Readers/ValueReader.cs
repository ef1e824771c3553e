using System.Text.Json;
using Approvals.Application.Facts.Artifacts;
using Approvals.Application.Facts.Diffs;
using Approvals.Application.Facts.Kubernetes;
using Approvals.Application.Facts.Terraform;

namespace Approvals.Application.Facts.Readers;

/// <summary>Chooses the reader for a value. If a reader rejects the value, exceeds its budget or fails, the value is shown verbatim.</summary>
internal static class ValueReader
{
    /// <summary>A longer value does not fit on one line of a page or message.</summary>
    private const int MaxShort = 160;

    public static bool IsShort(string text) => text.Length <= MaxShort && !text.Contains('\n', StringComparison.Ordinal);

    public static bool IsShort(JsonElement value) =>
        value.AsString() is { } text ? IsShort(text) : value.Size() <= MaxShort || value.Size() <= MaxShort * 8 && EmbeddedJson.Literal(value).Length <= MaxShort;

    /// <summary>Reads an object in a recognized format.</summary>
    /// <returns>Null if the members of the object are separate values.</returns>
    public static Artifact? ReadObject(JsonElement value, CancellationToken cancellationToken)
    {
        if (value.ValueKind != JsonValueKind.Object || value.GetPropertyCount() == 0)
            return null;
        if (PlanReader.IsPlan(value))
            return Guarded(value, budget => PlanReader.Read(value, budget), cancellationToken);
        return ManifestReader.IsManifest(value) ? Guarded(value, budget => ManifestReader.Read(EmbeddedJson.LayOut(value), budget), cancellationToken) : MessageReader.Read(value);
    }

    /// <summary>Reads a value that is displayed as a whole.</summary>
    /// <param name="name">The name of the member that holds the value.</param>
    /// <returns>Null if the value is short and in no recognized format.</returns>
    public static Artifact? Read(string name, JsonElement value, CancellationToken cancellationToken) =>
        !MemberNames.IsCommand(name) && EmbeddedJson.Open(value) is { } json && (value.IsContainer() || PlanReader.IsPlan(json)) && ReadObject(json, cancellationToken) is { } known
            ? known
            : ReadVerbatim(name, value, cancellationToken);

    /// <summary>Reads a value in the formats that show all of its text.</summary>
    /// <inheritdoc cref="Read"/>
    public static Artifact? ReadVerbatim(string name, JsonElement value, CancellationToken cancellationToken)
    {
        if (value.AsString() is { } text)
            return ReadString(name, text, cancellationToken);
        if (value.ValueKind == JsonValueKind.Array && !value.Items().Any(item => item.IsContainer()))
            return ReadList(name, value, cancellationToken);
        return IsShort(value) ? null : Artifact.Verbatim(value);
    }

    /// <summary>Runs a reader on a value, and shows the value verbatim if the reader has no result.</summary>
    public static Artifact Guarded(JsonElement value, Func<WorkBudget, Artifact?> read, CancellationToken cancellationToken) =>
        WorkBudget.Run(value.Size(), read, () => null, cancellationToken) ?? Artifact.Verbatim(value);

    private static Artifact? ReadString(string name, string text, CancellationToken cancellationToken)
    {
        if (text.Length == 0)
            return null;
        if (MemberNames.IsCommand(name))
            return CommandReader.Read(text);
        var isSql = MemberNames.IsSql(name) || SqlReader.LooksLikeSql(text);
        if (!isSql && IsShort(text))
            return null;
        // The line that starts a YAML document is also a SQL comment, and a manifest can contain statements.
        var mayBeManifest = !isSql || !MemberNames.IsSql(name) && text.AsSpan().TrimStart().StartsWith("---");
        return Try(budget => PatchReader.Read(text, budget))
            ?? Try(budget => mayBeManifest ? ManifestReader.Read(text, budget) : null)
            ?? Try(budget => isSql ? SqlReader.Read(text, budget) : null)
            ?? Artifact.Verbatim(ArtifactKind.Text, text);

        Artifact? Try(Func<WorkBudget, Artifact?> read) => WorkBudget.Run(text.Length, read, () => null, cancellationToken);
    }

    /// <summary>A list of commands, statements or long strings gets a block for each entry. Any other long list gets a line for each entry.</summary>
    private static Artifact? ReadList(string name, JsonElement list, CancellationToken cancellationToken)
    {
        var entries = list.Items().Select(item => (Value: item, Artifact: item.AsString() is { } text ? ReadString(name, text, cancellationToken) : null)).ToList();
        if (entries.TrueForAll(entry => entry.Artifact is null))
        {
            return IsShort(list) ? null
                : Artifact.Verbatim(ArtifactKind.List, string.Join('\n', entries.Select(entry => EmbeddedJson.Literal(entry.Value)))) with { Summary = Quantity.Of(entries.Count, "item") };
        }

        var blocks = entries.SelectMany((entry, index) => (entry.Artifact ?? Artifact.Verbatim(ArtifactKind.Json, EmbeddedJson.Literal(entry.Value))).BlocksNamed($"Item {index + 1}"));
        var warnings = MemberNames.IsSingleCommand(name)
            ? CommandReader.WarningsOf(list.Items())
            : WarningsOf(entries.Select(entry => entry.Artifact));
        return new Artifact(MemberNames.IsCommand(name) ? ArtifactKind.Command : ArtifactKind.List, [.. blocks]) { Warnings = warnings };
    }

    /// <summary>The distinct warnings of the parts of a larger artifact.</summary>
    public static IReadOnlyList<string> WarningsOf(IEnumerable<Artifact?> parts)
    {
        const int MaxWarnings = 6;
        var warnings = parts.SelectMany(part => part?.Warnings ?? []).Distinct(StringComparer.Ordinal).ToList();
        return warnings.Count <= MaxWarnings ? warnings : [.. warnings.Take(MaxWarnings), Quantity.Of(warnings.Count - MaxWarnings, "more warning")];
    }
}
