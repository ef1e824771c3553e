using Approvals.Application.PersonalData;

namespace Approvals.Api.PersonalData;

/// <param name="Erased">The number of approvals in this portion whose content is erased.</param>
/// <param name="Pending">The approvals that were left: they have to be decided or cancelled first.</param>
/// <param name="NextCursor">Null in the last portion.</param>
/// <param name="Remaining">The records that cannot be erased, each with the reason. Only the last portion lists policies and keys.</param>
/// <param name="Pseudonymized">The number of approvals that keep their content, and show a pseudonym instead of the name.</param>
/// <param name="Held">The approvals that are erased when their legal hold ends.</param>
public sealed record PersonErasureView(
    int Erased, IReadOnlyList<Guid> Pending, string? NextCursor, IReadOnlyList<RemainingData> Remaining, int Pseudonymized,
    IReadOnlyList<Guid> Held);
