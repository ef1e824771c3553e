namespace Approvals.Domain.Accounts;

/// <summary>Limits password guessing for one name, as NIST SP 800-63B requires.</summary>
public static class SignInThrottle
{
    /// <summary>The number of consecutive failures from which the next attempt must wait.</summary>
    public const int FreeAttempts = 5;

    /// <summary>After this many consecutive failures, the password is refused until the account is unlocked or reset.</summary>
    public const int MaxFailures = 100;

    public static readonly TimeSpan FirstDelay = TimeSpan.FromSeconds(30);

    public static readonly TimeSpan MaxDelay = TimeSpan.FromMinutes(15);

    /// <summary>The time that must pass between the last failure and the next attempt. It doubles with each failure.</summary>
    public static TimeSpan DelayAfter(int failures) => failures < FreeAttempts
        ? TimeSpan.Zero
        : TimeSpan.FromSeconds(Math.Min(MaxDelay.TotalSeconds, FirstDelay.TotalSeconds * Math.Pow(2, failures - FreeAttempts)));
}
