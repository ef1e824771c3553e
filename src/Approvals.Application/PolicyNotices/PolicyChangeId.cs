namespace Approvals.Application.PolicyNotices;

/// <param name="Number">Counts the changes of the policy, including deletions.</param>
public sealed record PolicyChangeId(string Policy, int Number);
