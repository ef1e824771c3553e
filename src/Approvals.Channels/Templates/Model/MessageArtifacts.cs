using Approvals.Channels.Formatting;
using Approvals.Common.Text;
using Approvals.Facts;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Offers;

namespace Approvals.Channels.Templates.Model;

/// <summary>The artifacts of a request as a message includes them: verbatim, as far as they fit.</summary>
/// <param name="Items">The template variables of each included artifact.</param>
/// <param name="NotShown">A sentence that says how much is missing; null if nothing is.</param>
public sealed record MessageArtifacts(IReadOnlyList<ArtifactModel> Items, string? NotShown)
{
    private const int MaxName = 80;

    /// <summary>A hidden character becomes a marker such as <c>[U+202E]</c>, and a line break can get a quote prefix.</summary>
    private static readonly DisplayCost Cost = new(
        character => character switch { '\n' => 2, >= ' ' and <= '~' or '\t' or '\r' => 1, _ => char.IsLetter(character) ? 1 : 8 }, OfArtifact: 400, OfBlock: 40, OfSpan: 0);

    public static MessageArtifacts Of(RequestContent content, ArtifactLimit limit)
    {
        var all = content.Artifacts;
        var excerpts = ArtifactExcerpts.Fit(all.Select(fact => fact.Artifact), limit.Characters, Cost);
        var items = excerpts.Zip(all, (excerpt, fact) => new ArtifactModel(
            Label: LabelOf(fact),
            // Custom templates written for 0.6.0 have no other variable that includes the coverage.
            Summary: LineOf([excerpt.Summary, excerpt.Coverage, .. excerpt.Notes]),
            Notes: LineOf([excerpt.Summary, .. excerpt.Notes]),
            Coverage: LineOf([excerpt.Coverage]),
            Warnings: [.. excerpt.Warnings.Select(SafeText.Line)],
            Text: ArtifactText.Of(excerpt) is { Length: > 0 } text ? text : null)).ToList();
        if (excerpts.Count == all.Count && excerpts.All(excerpt => excerpt.IsComplete))
            return new MessageArtifacts(items, null);

        var total = all.Sum(fact => LengthOf(fact.Artifact));
        var others = all.Count > excerpts.Count ? $", including {Quantity.Of(all.Count - excerpts.Count, "entire value")}" : "";
        return new MessageArtifacts(items, $"Too long for this message: {Quantity.Of(total - excerpts.Sum(LengthOf), "character")} not shown{others}.");
    }

    private static string? LineOf(string?[] parts) =>
        SafeText.Line(string.Join(" · ", parts.OfType<string>())) is { Length: > 0 } line ? line : null;

    private static int LengthOf(Artifact artifact) => artifact.Blocks.Sum(block => block.Length + (block.Heading?.Length ?? 0)) + artifact.Fields.Sum(field => field.Value.Length);

    /// <summary>The format comes first, so that a requester's name for a value cannot pass for a line of the message.</summary>
    private static string LabelOf(ArtifactFact fact) => fact.Name.Length == 0 || fact.Name.Equals(fact.Artifact.Format, StringComparison.OrdinalIgnoreCase)
        ? fact.Artifact.Format
        : $"{fact.Artifact.Format} · {HiddenCharacters.MarkLine(TextLimit.Cut(fact.Name, MaxName, piece => HiddenCharacters.MarkLine(piece).Length))}";
}
