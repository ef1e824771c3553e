using Approvals.Application.Accounts;
using Approvals.Application.Keys;
using Approvals.Application.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Application.TwoPerson;

/// <summary>What an applied change has to show to its proposer.</summary>
public abstract record AppliedChange
{
    public sealed record Done : AppliedChange;

    public sealed record KeyCreated(CreatedApiKey Created) : AppliedChange;

    public sealed record LinkIssued(IssuedInvitation Link) : AppliedChange;

    public sealed record LinkEmailed(Invitation Invitation) : AppliedChange;

    public sealed record PersonErased(Principal Person, string Reason, PersonErasure Erasure) : AppliedChange;
}
