using Approvals.Application.Changes;

namespace Approvals.Api.Changes;

/// <summary>The answer to a poll: the approvals that have changed since a position.</summary>
/// <param name="Cursor">The position with its check (<see cref="StreamPosition"/>).</param>
/// <param name="Reset">Some changes may have been missed, so the client has to read everything again.</param>
public sealed record StreamChanges(long Position, long Cursor, bool Reset, IReadOnlyList<MovedApproval> Moved);
