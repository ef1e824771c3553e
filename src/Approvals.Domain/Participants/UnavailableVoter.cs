using Approvals.Domain.Principals;

namespace Approvals.Domain.Participants;

/// <summary>An approver or delegate whose vote is missing and who cannot cast it.</summary>
public sealed record UnavailableVoter(Principal Name, Unavailability Reason);
