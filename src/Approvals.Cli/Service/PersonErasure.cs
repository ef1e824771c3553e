namespace Approvals.Cli.Service;

/// <param name="Erased">How many approvals were erased.</param>
/// <param name="Pending">The approvals that were left, because they are not decided.</param>
/// <param name="NextCursor">Null when nothing more is to be examined.</param>
/// <param name="Remaining">The records that cannot be erased; null if the server is too old to list them.</param>
internal sealed record PersonErasure(int Erased, IReadOnlyList<Guid> Pending, string? NextCursor, IReadOnlyList<RemainingData>? Remaining = null);
