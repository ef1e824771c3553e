using Approvals.Common.Pictures;
using Approvals.Web.Facts;

namespace Approvals.Web.ArtifactReview;

/// <summary>Divides the rows of all artifacts into pages of bounded bytes and pixels. Every row is on exactly one page.</summary>
public sealed class Pagination
{
    /// <summary>Enough for the largest context of ordinary code.</summary>
    private const int BytesOfPage = 1_600_000;

    private const int BytesOfArtifact = 800;
    private const int BytesOfBlock = 500;
    private const int BytesOfRow = 130;
    private const int BytesOfPiece = 14;

    private readonly int wanted;
    private readonly List<ArtifactPlace> starts = [new(1)];
    private readonly List<ReviewArtifact> content = [];
    private long used;
    private long usedPixels;

    private Pagination(IReadOnlyList<ReviewArtifact> artifacts, int wanted)
    {
        this.wanted = wanted;
        foreach (var artifact in artifacts)
            Add(artifact);
    }

    public int Count => starts.Count;

    /// <summary>The number of the current page, starting at 1.</summary>
    public int Number => wanted;

    /// <summary>The artifacts, blocks and rows on the current page.</summary>
    public IReadOnlyList<ReviewArtifact> Content => content;

    private bool IsOnPage => starts.Count == wanted;

    public static Pagination Of(IReadOnlyList<ReviewArtifact> artifacts, ReviewQuery query)
    {
        var first = new Pagination(artifacts, 1);
        var number = query.At is { } place ? first.PageOf(place) : Math.Clamp(query.Page, 1, first.Count);
        return number == 1 ? first : new Pagination(artifacts, number);
    }

    public int PageOf(ArtifactPlace place) => starts.Count(start => !start.IsAfter(place));

    private void Add(ReviewArtifact artifact)
    {
        var source = artifact.Source;
        var fields = source.Fields.Select(field => field.Key + field.Value);
        string[] head = [artifact.Title, source.Summary ?? "", source.Coverage ?? "", .. source.Warnings, .. source.Notes, .. fields];
        if (usedPixels + source.Pixels > PictureHeader.MaxPixels)
            StartPage(artifact.Place);
        Reserve(BytesOfArtifact + CostOf(head), artifact.Place);
        var startsOnPage = IsOnPage;
        var blocks = artifact.Blocks.Select(Add).OfType<ReviewBlock>().ToList();
        // A picture appears again if its caption has started a new page, so it counts toward the page on which it ends.
        usedPixels += source.Pixels;
        if (startsOnPage || blocks.Count > 0)
            content.Add(artifact with { Blocks = blocks });
    }

    /// <returns>The block with its rows on the current page; null if no part of it is there.</returns>
    private ReviewBlock? Add(ReviewBlock block)
    {
        Reserve(BytesOfBlock + CostOf([block.Heading ?? "", .. block.Columns ?? []]), block.Place);
        var startsOnPage = IsOnPage;
        var lines = new List<ReviewLine>();
        foreach (var line in block.Lines)
        {
            // A link leads to the first row of a line, so a page that starts inside a line holds only the later lines.
            var place = block.Place with { Line = line.IsContinuation || line.Position == 0 ? line.Position + 1 : line.Position };
            Reserve(BytesOfRow + CostOf(line.Pieces.Select(piece => piece.Text).Concat(line.Cells)), place);
            if (IsOnPage)
                lines.Add(line);
        }

        return startsOnPage || lines.Count > 0 ? block with { Lines = lines } : null;
    }

    private void Reserve(long bytes, ArtifactPlace place)
    {
        if (used > 0 && used + bytes > BytesOfPage)
            StartPage(place);
        used += bytes;
    }

    private void StartPage(ArtifactPlace place)
    {
        starts.Add(place);
        used = 0;
        usedPixels = 0;
    }

    private static long CostOf(IEnumerable<string> pieces) => pieces.Sum(text => (long)BytesOfPiece + text.Sum(Brief.Cost.OfCharacter));
}
