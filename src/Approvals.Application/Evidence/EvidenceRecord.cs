using Approvals.Domain.Audit;

namespace Approvals.Application.Evidence;

/// <summary>One request in the evidence archive.</summary>
/// <param name="Receipt">A compact JWS; null if <paramref name="Problem"/> is set.</param>
/// <param name="Problem">Why there is no receipt: <c>erased</c>, <c>not-verified</c> or <c>unreadable</c>.</param>
internal sealed record EvidenceRecord(Guid Id, string? Receipt, string? Problem, IReadOnlyList<JournalRow> Audit);
