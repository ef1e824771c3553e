using Approvals.Application.TwoPerson;
using Approvals.Domain;

namespace Approvals.Web.Review;

/// <summary>What the page of an administration request shows besides the request.</summary>
/// <param name="IsProposer">True if the reader proposed the change.</param>
public sealed record ProposalModel(ProposalState State, bool IsProposer)
{
    /// <summary>The request that the change overrides, or whose approver it replaces, if the reader may see it.</summary>
    public Approval? Target { get; init; }

    /// <summary>True if the reader proposed the change, and too few admin approvers are available.</summary>
    public bool LacksApprovers { get; init; }
}
