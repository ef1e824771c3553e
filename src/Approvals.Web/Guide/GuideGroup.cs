namespace Approvals.Web.Guide;

public sealed record GuideGroup(string Title, IReadOnlyList<GuidePage> Pages);
