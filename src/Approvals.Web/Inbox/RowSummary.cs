using Approvals.Domain.Requests;
using Approvals.Facts;
using Approvals.Facts.Artifacts;
using Approvals.Facts.Offers;
using Approvals.Facts.Secrets;

namespace Approvals.Web.Inbox;

/// <summary>What a list says about the context of a request. Neither text is ever shortened.</summary>
/// <param name="Warning">The first warning and the number of the others, or null if the request has none.</param>
/// <param name="Fact">
/// The most important short value, such as <c>2,340 EUR</c>. Null if the title already says it, or there is none.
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
        var amountsFirst = facts.Values.OrderBy(fact => fact.Field?.Currency is null);
        var candidates = facts.Highlights.Select(Text)
            .Concat(facts.Artifacts.Select(found => Text(found.Artifact)))
            .Concat(facts.Highlights.Count > 0 ? [] : amountsFirst.Select(facts.ItemOf).Select(Text))
            .Where(fact => fact is not null && !request.Title.Contains(fact, StringComparison.Ordinal));
        return new RowSummary(RequestWarnings.Of(request, facts), FirstShort(candidates));
    }

    private static RowSummary OfLongContext(ApprovalRequest request, CancellationToken cancellationToken)
    {
        var highlights = request.Highlights is { Count: > 0 }
            ? HighlightReader.Read(new SecretMasker(cancellationToken).Mask(request), cancellationToken)
            : [];
        return new RowSummary(RequestWarnings.Of(request, cancellationToken), FirstShort(highlights.Select(Text)));
    }

    private static string? FirstShort(IEnumerable<string?> facts) =>
        facts.FirstOrDefault(fact => fact?.Length <= LongestFact && !fact.Contains('\n', StringComparison.Ordinal));

    /// <summary>The artifact itself if it is one short line. Otherwise its summary or its format.</summary>
    private static string Text(Artifact artifact) =>
        FirstShort([artifact is { IsComplete: true, Fields.Count: 0, Blocks: [var only] } ? only.Text.Trim() : null, artifact.Summary])
        ?? artifact.Format;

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
