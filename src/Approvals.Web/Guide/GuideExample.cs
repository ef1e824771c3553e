namespace Approvals.Web.Guide;

/// <summary>A file that the manual links to, such as a sample policy.</summary>
/// <param name="Name">The last part of its URL, such as <c>samples-policies-refunds.json</c>.</param>
/// <param name="Path">Its path in the repository.</param>
/// <param name="Html">Its highlighted content.</param>
public sealed record GuideExample(string Name, string Path, string Html);
