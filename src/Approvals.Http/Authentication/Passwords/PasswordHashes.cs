using System.Threading.RateLimiting;
using Approvals.Application.Accounts;
using Approvals.Application.Journal;
using Approvals.Domain.Accounts;
using Microsoft.AspNetCore.Identity;

namespace Approvals.Http.Authentication.Passwords;

/// <summary>Hashes and verifies passwords. Hashing is slow on purpose, so it may use only half of the CPUs, and votes keep the rest.</summary>
public sealed class PasswordHashes(IPasswordHasher<object> hasher) : IDisposable
{
    /// <summary>The work factor that OWASP recommends for PBKDF2 with SHA-512.</summary>
    public const int Iterations = 210_000;

    private const int MaxWaiting = 50;

    /// <summary>The hasher takes a user, but does not read it.</summary>
    private static readonly object AnyUser = new();

    private readonly ConcurrencyLimiter limiter = new(new() { PermitLimit = Math.Max(1, Environment.ProcessorCount / 2), QueueLimit = MaxWaiting });

    private readonly Lazy<string> decoy = new(() => hasher.HashPassword(AnyUser, Guid.NewGuid().ToString()));

    /// <summary>Waits until a CPU is free for hashing. Dispose the result after the last hash.</summary>
    /// <exception cref="JournalOverloadedException">Too many calls are waiting.</exception>
    public async Task<IDisposable> ReserveAsync(CancellationToken cancellationToken)
    {
        var lease = await limiter.AcquireAsync(cancellationToken: cancellationToken);
        if (lease.IsAcquired)
            return lease;
        lease.Dispose();
        throw new JournalOverloadedException("Too many sign-ins are waiting. Try again later.");
    }

    public StoredPassword Hash(string password) => new(Guid.NewGuid(), hasher.HashPassword(AnyUser, PasswordRules.Normalize(password)));

    /// <summary>Does the same work without a stored password, so that the duration does not reveal whether an account exists.</summary>
    public bool Verify(string password, StoredPassword? stored)
    {
        var fallback = decoy.Value;
        return hasher.VerifyHashedPassword(AnyUser, stored?.Hash ?? fallback, PasswordRules.Normalize(password)) != PasswordVerificationResult.Failed && stored is not null;
    }

    public void Dispose() => limiter.Dispose();
}
