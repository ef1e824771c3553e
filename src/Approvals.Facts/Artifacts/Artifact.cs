using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Common.Pictures;
using Approvals.Common.Text;

namespace Approvals.Facts.Artifacts;

/// <summary>
/// A value that will be executed, applied or sent, in the form that pages and messages display. The blocks hold the content. The summary and the
/// warnings only add to it.
/// </summary>
public sealed record Artifact(ArtifactKind Kind, IReadOnlyList<ArtifactBlock> Blocks)
{
    /// <summary>One line that accounts for the whole artifact; null if there is no such line.</summary>
    public string? Summary { get; init => field = HiddenCharacters.MarkLine(value); }

    /// <summary>Short sentences about dangerous content. An empty list does not mean that the artifact is harmless.</summary>
    public IReadOnlyList<string> Warnings { get; init => field = [.. value.Select(warning => HiddenCharacters.MarkLine(warning))]; } = [];

    /// <summary>Short sentences about content that deserves attention but is not dangerous.</summary>
    public IReadOnlyList<string> Notes { get; init => field = [.. value.Select(note => HiddenCharacters.MarkLine(note))]; } = [];

    /// <summary>Says what the approval of a command does and does not cover. It follows the content. Null if that is not known.</summary>
    public string? Coverage { get; init => field = HiddenCharacters.MarkLine(value); }

    /// <summary>The places that the warnings and notes refer to.</summary>
    public IReadOnlyList<ArtifactMark> Marks
    {
        get;
        init => field = [.. value.Select(mark => mark with { Label = HiddenCharacters.MarkLine(mark.Label) })];
    } = [];

    /// <summary>The SQL statements that the warnings and notes count, so that a larger artifact can add them up.</summary>
    internal IReadOnlyList<SqlStatement> Statements { get; init; } = [];

    /// <summary>Single-line values beside the blocks, such as a tool's name or an email's subject.</summary>
    public IReadOnlyList<KeyValuePair<string, string>> Fields { get; init; } = [];

    /// <summary>True if the fields follow the blocks. A command matters more than the place where it runs.</summary>
    public bool HasFieldsLast => Kind == ArtifactKind.Command;

    /// <summary>The number of blocks that an excerpt leaves out after <see cref="Blocks"/>.</summary>
    public int OmittedBlocks { get; init; }

    /// <summary>True if the requester did not send a script or input that will run.</summary>
    public bool HasUnshownCode { get; init; }

    /// <summary>Null for every other kind. Only the request's own page displays it.</summary>
    public Picture? Picture { get; init; }

    /// <summary>The pixels that a browser decodes to display <see cref="Picture"/>; 0 for every other kind.</summary>
    public long Pixels => Picture?.Header.Pixels ?? 0;

    public bool IsComplete => OmittedBlocks == 0 && Blocks.All(block => block.OmittedCharacters == 0);

    public string Format => Kind switch
    {
        ArtifactKind.ToolCall => "Tool call",
        ArtifactKind.Sql => "SQL",
        ArtifactKind.TerraformPlan => "Terraform plan",
        ArtifactKind.Manifest => "Kubernetes manifest",
        ArtifactKind.Json => "JSON",
        ArtifactKind.Objects => "List",
        ArtifactKind.Csv => "CSV",
        ArtifactKind.CommandFiles => "Files",
        ArtifactKind.PinnedFiles => "Pinned files",
        _ => Kind.ToString(),
    };

    /// <summary>Such as <c>12 lines, 340 characters</c>. A text or file is measured as it was sent, not as it is laid out.</summary>
    public string Size => TextSize.Sum([.. Blocks.Select(block => block.SentSize ?? new TextSize(block.Lines, block.Length))]).ToString();

    /// <summary>Says how many blocks an excerpt leaves out; null if it has all of them.</summary>
    public string? Omission => OmittedBlocks == 0 ? null : Quantity.Of(OmittedBlocks, "more section") + " not shown";

    /// <summary>An artifact that shows a string as it is.</summary>
    public static Artifact Verbatim(ArtifactKind kind, string text) => new(kind, [ArtifactBlock.Verbatim(text)]);

    /// <summary>An artifact that shows any value without interpreting it.</summary>
    public static Artifact Verbatim(JsonElement value) =>
        value.AsString() is { } text ? Verbatim(ArtifactKind.Text, text) : Verbatim(ArtifactKind.Json, EmbeddedJson.LayOut(value));

    /// <summary>Records the size of the text that the blocks display. The first block has all of it, so that sizes can be added.</summary>
    internal Artifact ReadFrom(string text) =>
        this with { Blocks = [.. Blocks.Select((block, index) => block with { SentSize = TextSize.Of(index == 0 ? text : "") })] };

    /// <summary>The blocks of this artifact as part of a larger one, under the given name.</summary>
    internal IEnumerable<ArtifactBlock> BlocksNamed(string name) =>
        Blocks.Select(block => block with { Heading = block.Heading is null ? name : $"{name}: {block.Heading}" });
}
