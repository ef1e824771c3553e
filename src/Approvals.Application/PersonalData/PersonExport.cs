namespace Approvals.Application.PersonalData;

/// <param name="Next">Where the next portion begins; null if this is the last one.</param>
public sealed record PersonExport(PersonProfile Profile, IReadOnlyList<PersonApproval> Approvals, Guid? Next);
