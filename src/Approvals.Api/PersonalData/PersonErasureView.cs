using Approvals.Application.PersonalData;

namespace Approvals.Api.PersonalData;

/// <param name="Erased">From how many approvals this portion removed the person. When a repeat from the beginning answers 0, no decided approval names the person.</param>
/// <param name="Pending">The approvals that were left: they have to be decided or cancelled first.</param>
/// <param name="NextCursor">Null in the last portion.</param>
/// <param name="Remaining">The records that cannot be erased, each with the reason. Only the last portion lists them.</param>
public sealed record PersonErasureView(int Erased, IReadOnlyList<Guid> Pending, string? NextCursor, IReadOnlyList<RemainingData> Remaining);
