namespace Approvals.Web.Guide;

/// <param name="Excerpt">A part of the text in pieces. Every second piece is a word that was looked for; the first is none.</param>
public sealed record GuideHit(GuidePage Page, GuideSection Section, IReadOnlyList<string> Excerpt);
