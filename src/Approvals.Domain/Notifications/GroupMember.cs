using Approvals.Domain.Principals;

namespace Approvals.Domain.Notifications;

/// <summary>A known user who may be notified as a member of a group, or as one of all approvers.</summary>
/// <param name="Caller">The user with the last known groups and roles, under the name to which messages are addressed.</param>
public sealed record GroupMember(Caller Caller)
{
    /// <summary>True until the user accepts the invitation.</summary>
    public bool IsInvited { get; init; }

    /// <summary>True if the groups apply only after the user signs in again.</summary>
    public bool IsStale { get; init; }

    /// <summary>True if the approver role applies without a new sign-in.</summary>
    public bool IsTrustedApprover { get; init; }

    public string Recipient => Caller.Self.Text;
}
