using Approvals.Application.Facts;
using Approvals.Application.Facts.Artifacts;
using Approvals.Application.Facts.Offers;
using Approvals.Application.Facts.Secrets;
using Approvals.Domain.Requests;

namespace Approvals.Web.Facts;

/// <summary>The most important facts of a request in one line of a list: <c>2,340 EUR · Refunds this year: 4 · 3 more values</c>.</summary>
public static class BriefLine
{
    private const int MostParts = 2;
    private const int LongestPart = 60;

    /// <summary>A list of 50 requests reads only the highlights and the cached warnings of longer contexts.</summary>
    private const int LongestContext = 32 * 1024;

    /// <returns>Null if the context is empty.</returns>
    public static string? Of(ApprovalRequest request, CancellationToken cancellationToken = default)
    {
        if (request.Context.Text.Length > LongestContext)
        {
            var highlights = request.Highlights is { Count: > 0 } chosen ? HighlightReader.Read(chosen, new SecretMasker(cancellationToken).Mask(request).Context, cancellationToken) : [];
            var parts = PartsOf(RequestWarnings.Of(request, cancellationToken), highlights.Select(Text));
            return string.Join(" · ", parts.Append($"{request.Context.Size / 1024} KB of details"));
        }

        var facts = RequestFacts.Of(request, cancellationToken);
        var shown = PartsOf(RequestWarnings.Of(request, facts),
            facts.Highlights.Select(Text).Concat(facts.Artifacts.Select(found => Text(found.Artifact)))
            .Concat(facts.Highlights.Count > 0 ? [] : facts.Values.Select(BriefItem.Of).Select(Text)));
        var more = facts.Highlights.Count(item => item.Value is not BriefValue.Missing) + facts.Artifacts.Count + facts.Values.Count - shown.Count;
        if (more > 0)
            shown.Add(Quantity.Of(more, shown.Count > 0 ? "more value" : "value"));
        return shown.Count == 0 ? null : string.Join(" · ", shown);
    }

    /// <summary>The warning comes first, because a row cuts off the end of its line.</summary>
    private static List<string> PartsOf(string? warning, IEnumerable<string?> parts) =>
    [
        .. parts.Where(part => part?.Length <= LongestPart && !part.Contains('\n', StringComparison.Ordinal))
            .Prepend(warning).OfType<string>().Take(MostParts),
    ];

    /// <summary>A list cannot show an artifact, so it only names the format. Null if a warning stands for the artifact.</summary>
    private static string? Text(Artifact artifact) =>
        artifact.Warnings.Count > 0 ? null : $"{artifact.Format}, {Quantity.Of(artifact.Blocks.Sum(block => block.Lines), "line")}";

    private static string? Text(BriefItem item) => item.Value switch
    {
        // An amount says itself what it is.
        BriefValue.Plain { IsAmount: true } amount => amount.Text,
        BriefValue.Plain plain => $"{item.Label}: {plain.Text}",
        BriefValue.Replaced { Before: { } before, Now: { } now } => $"{item.Label}: {before.Text} → {now.Text}",
        BriefValue.Known known => Text(known.Artifact),
        _ => null,
    };
}
