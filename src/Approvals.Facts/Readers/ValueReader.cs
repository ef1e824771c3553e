using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Common.Text;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Kubernetes;
using Approvals.Facts.Lists;
using Approvals.Facts.Sql;
using Approvals.Facts.Terraform;

namespace Approvals.Facts.Readers;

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
    /// <returns>Null if the value is short and in no recognized format.</returns>
    public static Artifact? Read(ValueOrigin origin, JsonElement value, CancellationToken cancellationToken)
    {
        var artifact = ReadPart(origin, value, cancellationToken);
        if (artifact is not (null or { Kind: ArtifactKind.Text }) || origin.IsCode || value.AsString() is not { } text
            || EmbeddedJson.Parse(TerminalOutput.WithoutCodes(origin, text)) is not { } json || !ListReader.HasList(json))
        {
            return artifact;
        }

        var list = ListReader.Read(origin, json, cancellationToken).ReadFrom(text);
        return list with { Notes = [.. list.Notes, "Sent as a string of JSON"] };
    }

    /// <summary>Reads a value, but does not look for lists inside a string.</summary>
    /// <inheritdoc cref="Read"/>
    public static Artifact? ReadPart(ValueOrigin origin, JsonElement value, CancellationToken cancellationToken)
    {
        if (!MemberNames.IsCommand(origin.Name) && EmbeddedJson.Open(value) is { } json && (value.IsContainer() || PlanReader.IsPlan(json))
            && ReadObject(json, cancellationToken) is { } known)
        {
            return value.AsString() is { } text ? known.ReadFrom(text) : known;
        }

        return ReadVerbatim(origin, value, cancellationToken);
    }

    /// <summary>Reads a value in the formats that show all of its text.</summary>
    /// <inheritdoc cref="Read"/>
    public static Artifact? ReadVerbatim(ValueOrigin origin, JsonElement value, CancellationToken cancellationToken)
    {
        if (value.AsString() is { } text)
            return ReadString(origin, text, cancellationToken);
        if (ListReader.HasList(value))
            return ListReader.Read(origin, value, cancellationToken);
        if (value.ValueKind == JsonValueKind.Array)
            return ReadList(origin, value, cancellationToken);
        return IsShort(value) ? null : Artifact.Verbatim(value);
    }

    /// <summary>Runs a reader on a value, and shows the value verbatim if the reader has no result.</summary>
    public static Artifact Guarded(JsonElement value, Func<WorkBudget, Artifact?> read, CancellationToken cancellationToken) =>
        WorkBudget.Run(value.Size(), read, () => null, cancellationToken) ?? Artifact.Verbatim(value);

    private static Artifact? ReadString(ValueOrigin origin, string text, CancellationToken cancellationToken)
    {
        var plain = TerminalOutput.WithoutCodes(origin, text);
        var artifact = ReadPlainString(origin, plain, cancellationToken);
        if (plain.Length == text.Length)
            return artifact?.ReadFrom(text);
        artifact ??= Artifact.Verbatim(ArtifactKind.Text, plain);
        return artifact.ReadFrom(text) with { Notes = [.. artifact.Notes, TerminalOutput.Note] };
    }

    private static Artifact? ReadPlainString(ValueOrigin origin, string text, CancellationToken cancellationToken)
    {
        if (text.Length == 0)
            return null;
        if (MemberNames.IsCommand(origin.Name))
            return CommandReader.Read(text);
        var isSql = origin.IsSql || SqlReader.LooksLikeSql(text);
        if (!isSql && IsShort(text) && !ChangedLines.HasDestructiveCount(text))
            return null;
        // The line that starts a YAML document is also a SQL comment, and a manifest can contain statements.
        var mayBeManifest = !isSql || !origin.IsSql && text.AsSpan().TrimStart('\uFEFF').TrimStart() is ['-', '-', '-', ..] or ['#', ..];
        var mayBeCsv = origin.IsCsv || !TerminalOutput.IsCode(origin, text);
        var patch = Try(budget => PatchReader.Read(text, budget));
        return (patch is { Kind: ArtifactKind.Diff } ? patch : null)
            ?? Try(budget => mayBeManifest ? ManifestReader.Read(text, budget) : null)
            ?? Try(budget => mayBeCsv ? CsvReader.Read(text, origin.IsCsv, budget) : null)
            ?? Try(budget => isSql && (origin.IsSql || patch is not { Warnings.Count: > 0 }) ? SqlReader.Read(text, budget) : null)
            ?? AsText(patch ?? Artifact.Verbatim(ArtifactKind.Text, text));

        Artifact AsText(Artifact plain) =>
            TerminalOutput.IsCode(origin, text) ? plain : Try(budget => ChangedLines.AddTo(plain, text, budget)) ?? plain;

        Artifact? Try(Func<WorkBudget, Artifact?> read) => WorkBudget.Run(text.Length, read, () => null, cancellationToken);
    }

    /// <summary>A list of commands, statements or long strings gets a block for each entry. Any other long list gets a line for each entry.</summary>
    private static Artifact? ReadList(ValueOrigin origin, JsonElement list, CancellationToken cancellationToken)
    {
        if (MemberNames.IsSingleCommand(origin.Name) && ArgumentListReader.IsArgumentList(list))
            return ArgumentListReader.Read(list);
        var entries = list.Items()
            .Select(item => (Value: item, Artifact: item.AsString() is { } text ? ReadString(origin, text, cancellationToken) : null))
            .ToList();
        if (entries.TrueForAll(entry => entry.Artifact is null))
        {
            return IsShort(list) ? null
                : Artifact.Verbatim(ArtifactKind.List, string.Join('\n', entries.Select(entry => EmbeddedJson.Literal(entry.Value)))) with { Summary = Quantity.Of(entries.Count, "item") };
        }

        var parts = entries.Select((entry, index) => ArtifactParts.Named(
            entry.Artifact ?? Artifact.Verbatim(ArtifactKind.Json, EmbeddedJson.Literal(entry.Value)), $"Item {index + 1}"));
        var artifact = ArtifactParts.Join(MemberNames.IsCommand(origin.Name) ? ArtifactKind.Command : ArtifactKind.List, [.. parts]);
        return MemberNames.IsSingleCommand(origin.Name)
            ? artifact with { Warnings = [.. SqlFindings.WarningsAbout(artifact.Statements), .. CommandReader.WarningsOf(list.Items())] }
            : artifact;
    }
}
