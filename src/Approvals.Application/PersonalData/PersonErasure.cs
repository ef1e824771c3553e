namespace Approvals.Application.PersonalData;

/// <param name="Erased">From how many approvals this portion removed the person.</param>
/// <param name="Pending">The approvals that were left, because they have to be decided first.</param>
/// <param name="Next">Where the next portion begins; null if this is the last one.</param>
/// <param name="Remaining">The records that cannot be erased. Only the last portion lists them.</param>
public sealed record PersonErasure(int Erased, IReadOnlyList<Guid> Pending, Guid? Next, IReadOnlyList<RemainingData> Remaining);
