using Approvals.Domain.Principals;

namespace Approvals.Application.Accounts;

/// <summary>Counts password attempts per name across all nodes. Names without an account are counted and throttled in the same way.</summary>
public interface ISignInAttempts
{
    /// <summary>Counts an attempt as failed before the password is checked, so that concurrent guesses cannot exceed the limit.</summary>
    /// <param name="browser">A browser in which the user has signed in before. Null for all others, which share one count.</param>
    Task<SignInAttempt> BeginAsync(Principal name, Guid? browser, CancellationToken cancellationToken);

    /// <summary>Clears the failures that apply to the browser, and records the sign-in. Call this after the session is stored.</summary>
    Task SucceedAsync(Principal name, Guid? browser, CancellationToken cancellationToken);

    /// <summary>The names of the active accounts that are locked, in order.</summary>
    Task<IReadOnlyList<string>> LockedAsync(CancellationToken cancellationToken);
}
