using Approvals.Domain;
using Approvals.Http.Errors;

namespace Approvals.Api.Voting;

/// <param name="Id">The id as it was sent.</param>
public sealed record BatchResult(string Id, int Status, ApprovalView? Approval, ProblemDocument? Problem);
