namespace Approvals.Client.Workflows;

/// <summary>The request that an approval job has created for its newest <see cref="SubjectRecord"/>.</summary>
internal sealed record RequestRecord(string Job, Guid Id);
