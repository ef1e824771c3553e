namespace Approvals.Application.Notices;

/// <summary>The template names in the deliveries of notices. Their texts cannot be customized.</summary>
public static class NoticeTemplates
{
    public const string PolicyChange = "policy-change";

    public const string Deactivation = "deactivation";
}
