namespace Approvals.Application.Accounts;

/// <param name="Wait">How long the name is still throttled. If this is positive, the password must not be checked.</param>
/// <param name="Password">Null if the name has no account that can sign in.</param>
public sealed record SignInAttempt(TimeSpan Wait, StoredPassword? Password)
{
    /// <summary>True if the account is locked unless this attempt succeeds.</summary>
    public bool IsLast { get; init; }
}
