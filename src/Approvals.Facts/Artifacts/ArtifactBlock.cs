using Approvals.Common.Text;

namespace Approvals.Facts.Artifacts;

/// <summary>One part of an artifact: a file of a diff, a resource of a plan, or an argument of a tool call.</summary>
public sealed record ArtifactBlock(IReadOnlyList<ArtifactSpan> Spans)
{
    /// <summary>The same content as a table; null if it has no such form.</summary>
    public ArtifactTable? Table { get; init; }

    /// <summary>A single line; null if the block needs no heading.</summary>
    public string? Heading { get; init => field = HiddenCharacters.MarkLine(value); }

    public BlockStyle Style { get; init; }

    /// <summary>True if the block destroys something or allows public access.</summary>
    public bool IsDangerous { get; init; }

    /// <summary>The number of characters that an excerpt leaves out at the end of the block.</summary>
    public int OmittedCharacters { get; init; }

    /// <summary>The size of the text that the requester sent for this block; null if the block was not read from a text.</summary>
    internal TextSize? SentSize { get; init; }

    public string Text => string.Concat(Spans.Select(span => span.Text));

    public int Length => Spans.Sum(span => span.Text.Length);

    public int Lines => Spans.Sum(span => span.Text.AsSpan().Count('\n')) + (Spans is [.., { Text: [.., not '\n'] }] ? 1 : 0);

    /// <summary>Says what an excerpt leaves out; null if the block is complete.</summary>
    public string? Omission => OmittedCharacters == 0 ? null : Quantity.Of(OmittedCharacters, Spans.Count == 0 ? "character" : "more character") + " not shown";

    /// <summary>A block that shows a string without highlighting.</summary>
    public static ArtifactBlock Verbatim(string text) => new([text.Length == 0 ? new ArtifactSpan(SpanKind.Note, "(empty)") : new ArtifactSpan(SpanKind.Plain, text)]);
}
