namespace Approvals.Domain.NamedPolicies.Fields;

/// <summary>The headings under which the policy page describes fields.</summary>
public enum FieldTopic
{
    /// <summary>The page has a dedicated layout for the field.</summary>
    None,
    Deployments,
    TimeToDecide,
    AutomaticDecisions,
    Conditions,
    Requests,
    Voting,
    AfterApproval,
    Notifications,
}
