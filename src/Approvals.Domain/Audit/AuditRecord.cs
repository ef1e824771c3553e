using Approvals.Domain.Participants;

namespace Approvals.Domain.Audit;

/// <summary>The part of an event that is hashed. It contains no personal data, so it stays when the approval is erased.</summary>
/// <param name="Stage">Zero-based index of the stage, for events about one.</param>
/// <param name="PayloadHash">Lower-case hex SHA-256 of the payload.</param>
public sealed record AuditRecord(
    Guid ApprovalId,
    int Version,
    string Type,
    DateTimeOffset At,
    Verdict? Verdict,
    Outcome? Outcome,
    Cause? Cause,
    int? Stage,
    string PayloadHash);
