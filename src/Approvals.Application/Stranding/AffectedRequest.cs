using Approvals.Domain;
using Approvals.Domain.Participants;

namespace Approvals.Application.Stranding;

/// <summary>A pending request on which a user is about to lose the vote, or has voted to approve.</summary>
/// <param name="IsReplaceable">
/// True if the request names the user, as an approver or a delegate. A member of a group cannot be replaced.
/// </param>
/// <param name="Shortage">Null if enough other people can vote.</param>
/// <param name="HasApproved">True if the request has the user's approving vote, which outlasts the account.</param>
public sealed record AffectedRequest(Approval Approval, bool IsReplaceable, VoterShortage? Shortage, bool HasApproved = false);
