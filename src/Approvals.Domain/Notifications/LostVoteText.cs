namespace Approvals.Domain.Notifications;

/// <summary>Explains to a requester why an approver cannot vote.</summary>
internal static class LostVoteText
{
    public static string AfterReset(Approval approval, string approver) =>
        $"{(KnownRecipients.IsNamed(approval, approver) ? approver : "An approver")} cannot vote on this request because an operator reset "
        + "their password after the request was created. They can vote on a new request.";
}
