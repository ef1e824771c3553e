using Approvals.Web.Facts;

namespace Approvals.Web.ArtifactReview;

/// <summary>A link in the index of the review view.</summary>
/// <param name="Location">Secondary text before the label, such as a file's folder or a statement's line number.</param>
public sealed record IndexEntry(ArtifactPlace Place, string Location, string Label, bool IsDangerous);
