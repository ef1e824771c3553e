namespace Approvals.Web.Guide;

/// <param name="Page">Null when there is no page of this name.</param>
public sealed record DocumentModel(IReadOnlyList<GuideGroup> Groups, GuidePage? Page);
