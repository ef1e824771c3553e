namespace Approvals.Client.Workflows;

/// <summary>The request that an approval job has created for its newest <see cref="SubjectRecord"/>.</summary>
/// <param name="Group">See <see cref="GateOrder.GroupOf"/>.</param>
internal sealed record RequestRecord(string Job, Guid Id, string? Group = null) : JournalRecord;
