namespace Approvals.Client;

/// <summary>A revocation that happened before the receipt was signed.</summary>
/// <param name="By">The principal who revoked the approval.</param>
/// <param name="At">When the approval was revoked, in UTC.</param>
public sealed record ReceiptRevocation(string By, DateTimeOffset At);
