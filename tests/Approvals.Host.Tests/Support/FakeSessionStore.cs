using System.Collections.Concurrent;
using Approvals.Application.Keys;

namespace Approvals.Host.Tests.Support;

/// <summary>Keeps sessions in memory.</summary>
internal sealed class FakeSessionStore(TimeProvider time) : ISessionStore
{
    private readonly ConcurrentDictionary<Guid, (string Person, StoredSession Session)> sessions = new();

    public Task PutAsync(Guid session, string personDigest, string ticket, DateTimeOffset expires, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        sessions[session] = (personDigest, new StoredSession { Id = session, Ticket = ticket, StartedAt = now, UsedAt = now, Idle = TimeSpan.Zero });
        return Task.CompletedTask;
    }

    public Task RenewAsync(Guid session, string ticket, DateTimeOffset expires, CancellationToken cancellationToken) =>
        sessions.TryGetValue(session, out var found) ? PutAsync(session, found.Person, ticket, expires, cancellationToken) : Task.CompletedTask;

    public Task<StoredSession?> FindAsync(Guid session, CancellationToken cancellationToken) =>
        Task.FromResult(sessions.TryGetValue(session, out var found) ? found.Session : null);

    public Task<IReadOnlyList<StoredSession>> OfPersonAsync(string personDigest, CancellationToken cancellationToken) =>
        Task.FromResult<IReadOnlyList<StoredSession>>([.. sessions.Values.Where(stored => stored.Person == personDigest).Select(stored => stored.Session)]);

    public Task MarkUsedAsync(Guid session, CancellationToken cancellationToken) => Task.CompletedTask;
}
