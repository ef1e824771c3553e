using Approvals.Application.Scim;

namespace Approvals.Api.Scim;

/// <summary>Because the store accepts a write only at the version that was read, we read and write again when somebody else was first.</summary>
internal static class ScimWrites
{
    private const int MaxAttempts = 10;

    /// <summary>Reads the user or group, checks it and writes it, until a write is accepted.</summary>
    /// <param name="check">Called with what is stored, before it is changed.</param>
    /// <param name="write">Returns the result; null when the user or group was changed meanwhile.</param>
    /// <exception cref="ScimException">There is no such user or group, or others were first every time.</exception>
    public static async Task<T> RetryAsync<T>(IDirectoryStore<T> store, string kind, Guid id, Action<T> check, Func<T, Task<T?>> write, CancellationToken cancellationToken)
        where T : class, IDirectoryEntry
    {
        for (var attempt = 1; attempt <= MaxAttempts; attempt++)
        {
            var stored = await store.FindAsync(id, cancellationToken) ?? throw ScimException.NotFound(kind, id.ToString());
            check(stored);
            if (await write(stored) is { } result)
                return result;
        }

        throw ScimException.Busy(id);
    }
}
