using Approvals.Domain;

namespace Approvals.Api.Freezes;

/// <param name="Total">How many requests the lift would release, including those that are not listed.</param>
/// <param name="Notices">What has happened around each item, in the same order.</param>
/// <param name="Note">Says which approvals the list leaves out.</param>
public sealed record ReleaseList(IReadOnlyList<ApprovalView> Items, int Total, IReadOnlyList<IReadOnlyList<string>> Notices, string Note);
