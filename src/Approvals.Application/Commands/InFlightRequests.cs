using System.Collections.Concurrent;
using Approvals.Domain;

namespace Approvals.Application.Commands;

/// <summary>The idempotency keys whose first request is still running on this node.</summary>
public sealed class InFlightRequests
{
    private readonly ConcurrentDictionary<(string Scope, Guid Id), bool> keys = new();

    /// <param name="id">The approval; <see cref="Guid.Empty"/> when the request does not act on one existing approval.</param>
    /// <exception cref="RequestInFlightException">The first request with this key has no answer yet.</exception>
    public IDisposable? Enter(IdempotencyKey? key, Guid id)
    {
        if (key is null)
            return null;
        return keys.TryAdd((key.Scope, id), value: true)
            ? new Registration(keys, (key.Scope, id))
            : throw new RequestInFlightException();
    }

    private sealed class Registration(ConcurrentDictionary<(string Scope, Guid Id), bool> keys, (string Scope, Guid Id) key) : IDisposable
    {
        public void Dispose() => keys.TryRemove(key, out _);
    }
}
