namespace Approvals.Web.Guide;

/// <param name="Results">What a search found; null: the table of contents is shown.</param>
public sealed record ContentsModel(IReadOnlyList<GuideGroup> Groups, GuideResults? Results);
