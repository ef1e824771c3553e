namespace Approvals.Web.Guide;

/// <param name="Query">The query as it was searched: trimmed, truncated if it was too long, and with typing errors corrected.</param>
/// <param name="Hits">The best matches first.</param>
public sealed record GuideResults(string Query, IReadOnlyList<GuideHit> Hits);
