namespace Approvals.Web.Review;

/// <param name="Address">Begins at the service's own root.</param>
public sealed record ApprovalLink(string Title, string Address);
