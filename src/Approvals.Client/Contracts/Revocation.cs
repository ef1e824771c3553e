namespace Approvals.Client.Contracts;

/// <summary>The withdrawal of an approval.</summary>
/// <param name="By">The principal who revoked the approval.</param>
/// <param name="Reason">Why the approval was revoked; null after an erasure.</param>
/// <param name="At">When the approval was revoked.</param>
public sealed record Revocation(string By, string? Reason, DateTimeOffset At)
{
    /// <summary><see cref="ReasonCodes.Withdrawn"/> if a waiting program revoked its own approval; otherwise null.</summary>
    public string? ReasonCode { get; init; }
}
