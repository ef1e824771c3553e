using System.Globalization;
using Approvals.Web.Facts;

namespace Approvals.Web.ArtifactReview;

/// <summary>The query string of the review view. Invalid values are ignored.</summary>
/// <param name="At">Selects the page that has this place, instead of <paramref name="Page"/>.</param>
/// <param name="Filter">Limits the index, but never the content. Empty for no filter.</param>
public sealed record ReviewQuery(int Page, ArtifactPlace? At, string Filter)
{
    public const int LongestFilter = 200;

    public static ReviewQuery Of(IQueryCollection query) => new(
        int.TryParse(query["page"], NumberStyles.None, CultureInfo.InvariantCulture, out var page) ? page : 1,
        ArtifactPlace.Parse(query["at"]),
        query["q"].ToString().Trim() is { Length: <= LongestFilter } filter ? filter : "");
}
