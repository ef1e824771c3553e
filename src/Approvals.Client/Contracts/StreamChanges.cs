namespace Approvals.Client.Contracts;

/// <summary>The answer to a long poll for the changes since a position.</summary>
internal sealed record StreamChanges(long Position, bool Reset, IReadOnlyList<ChangedApproval> Moved, long? Cursor = null);

internal sealed record ChangedApproval(Guid Id, int Version, IReadOnlyList<string> Types);
