using Approvals.Application.Callers;
using Approvals.Http.Authentication.Sessions;

namespace Approvals.Http.Authentication;

/// <summary>
/// Decides how long a WebSocket, server-sent events or a long poll may go on after the check of the credential that opened it. No other class decides
/// this.
/// </summary>
public sealed class CredentialLifetimes(CallerWatcher watcher, TimeProvider time)
{
    /// <summary>The longest delay of a timer here, because .NET timers accept at most 49.7 days.</summary>
    private static readonly TimeSpan LongestTimer = TimeSpan.FromDays(40);

    public CredentialLifetime Begin(HttpContext context)
    {
        var identity = context.GetIdentity();
        var end = context.GetCallerEnd();
        // The provider is asked about the person only when the credential is sent, so the client has to send it again.
        var isRechecked = identity is { IsSession: true } or { Personal: not null, PasswordId: null };
        DateTimeOffset? again = isRechecked ? time.GetUtcNow() + Session.LongestWithoutCookie : null;
        // A key from the settings cannot be revoked while the node runs.
        var canChange = identity is { KeyDigest: not null } or { Self.IsUser: true };
        return new CredentialLifetime(context.GetCaller()!, UntilOf(end), UntilOf(again), time, canChange ? resolved => watcher.Watch(identity!, resolved) : null);
    }

    private TimeSpan? UntilOf(DateTimeOffset? end)
    {
        if (end is not { } at)
            return null;
        var left = at - time.GetUtcNow();
        return left < TimeSpan.Zero ? TimeSpan.Zero : left < LongestTimer ? left : LongestTimer;
    }
}
