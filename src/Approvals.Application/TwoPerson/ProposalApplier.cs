using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Application.TwoPerson;

/// <summary>Repeats the call of an approved administration request for its proposer.</summary>
public sealed class ProposalApplier(IApprovalReader reader, IProposalStore store, StoredCalls calls, DatabaseClock clock)
{
    /// <exception cref="ApprovalRequiredException">The request is pending, or its target has changed and needs a new request.</exception>
    /// <exception cref="ProposalRefusedException">The caller cannot apply the request.</exception>
    /// <exception cref="Accounts.AccountMailException">An invitation or reset link was not sent.</exception>
    public async Task<AppliedChange> ApplyAsync(Guid id, Caller caller, CancellationToken cancellationToken)
    {
        caller = caller with { Applying = caller.Applying ?? new AppliedProposal(id, IsAutomatic: false) };
        if (await reader.FindAsync(id, caller, cancellationToken) is not { } approval
            || await store.FindAsync(id, cancellationToken) is not { } state)
            throw new ProposalRefusedException(RefusalCode.NotFound, "No administration request has this ID.");
        if (!state.IsProposer(approval, caller))
            throw new ProposalRefusedException(RefusalCode.Forbidden, "Only the user or API key that proposed this change can apply it.");
        if (state.IsUsedUp)
            throw new ProposalRefusedException(RefusalCode.AlreadyRedeemed, "This change has already been applied.");
        if (approval is not Approval.Decided decided)
            throw new ApprovalRequiredException(approval);
        if (clock.HasLapsed(decided))
            throw new ProposalRefusedException(Refusal.Expired(decided));
        if (clock.StatusOf(decided) != EffectiveStatus.Approved)
            throw new ProposalRefusedException(RefusalCode.NotApproved, "This change was not approved.");
        var call = ProtectedCallJson.Read(decided)
            ?? throw new ProposalRefusedException(RefusalCode.Erased, "This request has been erased. Propose the change again.");
        return await calls.SendAsync(call, caller, cancellationToken);
    }
}
