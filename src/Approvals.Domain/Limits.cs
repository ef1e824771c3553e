namespace Approvals.Domain;

/// <summary>
/// How often one approval accepts commands that people could otherwise repeat without end. Further ones are refused with
/// <see cref="RefusalCode.TooMany"/>. Every command reads and writes the whole state, and the approval keeps every idempotency key, so both have to
/// stay small.
/// </summary>
public static class Limits
{
    /// <summary>Comments of all people together.</summary>
    public const int Comments = 200;

    /// <summary>Retracted votes of all people together.</summary>
    public const int Retractions = 50;

    /// <summary>Delegations by out-of-office settings and revoked delegations count too.</summary>
    public const int Delegations = 50;

    /// <summary>Reminders that people ask for. The request itself limits the scheduled ones.</summary>
    public const int Nudges = 200;

    /// <summary>Attempts of the approved action, including the first.</summary>
    public const int Attempts = 200;

    internal static GuardResult? Reached(int count, int most, string what) => count < most
        ? null
        : GuardResult.Refused(RefusalCode.TooMany, $"This request has reached the limit of {most} {what}.");
}
