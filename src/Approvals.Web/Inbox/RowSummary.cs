using Approvals.Application.Facts;
using Approvals.Application.Facts.Artifacts;
using Approvals.Application.Facts.Offers;
using Approvals.Application.Facts.Secrets;
using Approvals.Domain.Requests;

namespace Approvals.Web.Inbox;

/// <summary>What a list says about the context of a request. Neither text is ever shortened.</summary>
/// <param name="Warning">The first warning and the number of the others, or null if the request has none.</param>
/// <param name="Fact">
/// The most important short value and the number of the others, such as <c>2,340 EUR · 3 more values</c>. Null if the context is empty.
/// </param>
public sealed record RowSummary(string? Warning, string? Fact)
{
    private const int LongestFact = 60;

    /// <summary>A list of 50 requests reads only the highlights and the cached warnings of longer contexts.</summary>
    private const int LongestContext = 32 * 1024;

    public static RowSummary Of(ApprovalRequest request, CancellationToken cancellationToken = default)
    {
        if (request.Context.Text.Length > LongestContext)
            return OfLongContext(request, cancellationToken);
        var facts = RequestFacts.Of(request, cancellationToken);
        var fact = FirstShort(facts.Highlights.Select(Text)
            .Concat(facts.Artifacts.Select(found => Text(found.Artifact)))
            .Concat(facts.Highlights.Count > 0 ? [] : facts.Values.Select(BriefItem.Of).Select(Text)));
        var all = facts.Highlights.Count(item => item.Value is not BriefValue.Missing) + facts.Artifacts.Count + facts.Values.Count;
        var text = (fact, all) switch
        {
            (null, 0) => null,
            (null, _) => Quantity.Of(all, "value"),
            (_, 1) => fact,
            _ => $"{fact} · {Quantity.Of(all - 1, "more value")}",
        };
        return new RowSummary(RequestWarnings.Of(request, facts), text);
    }

    private static RowSummary OfLongContext(ApprovalRequest request, CancellationToken cancellationToken)
    {
        var highlights = request.Highlights is { Count: > 0 } chosen
            ? HighlightReader.Read(chosen, new SecretMasker(cancellationToken).Mask(request).Context, cancellationToken)
            : [];
        var size = $"{request.Context.Size / 1024} KB of details";
        var fact = FirstShort(highlights.Select(Text));
        return new RowSummary(RequestWarnings.Of(request, cancellationToken), fact is null ? size : $"{fact} · {size}");
    }

    private static string? FirstShort(IEnumerable<string?> facts) =>
        facts.FirstOrDefault(fact => fact?.Length <= LongestFact && !fact.Contains('\n', StringComparison.Ordinal));

    /// <summary>A list cannot show an artifact, so it only names the format.</summary>
    private static string Text(Artifact artifact) =>
        $"{artifact.Format}, {Quantity.Of(artifact.Blocks.Sum(block => block.Lines), "line")}";

    private static string? Text(BriefItem item) => item.Value switch
    {
        // An amount needs no label.
        BriefValue.Plain { IsAmount: true } amount => amount.Text,
        BriefValue.Plain plain => $"{item.Label}: {plain.Text}",
        BriefValue.Replaced { Before: { } before, Now: { } now } => $"{item.Label}: {before.Text} → {now.Text}",
        BriefValue.Known known => Text(known.Artifact),
        _ => null,
    };
}
