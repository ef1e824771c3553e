using Approvals.Domain.Principals;

namespace Approvals.Domain.Receipts;

/// <summary>A revocation in a receipt. The reason is left out, because a receipt cannot be erased.</summary>
public sealed record ReceiptRevocation(Principal By, DateTimeOffset At);
