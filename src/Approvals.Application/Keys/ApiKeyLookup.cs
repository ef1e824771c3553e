using Approvals.Application.Access;
using Approvals.Application.Timers;

namespace Approvals.Application.Keys;

/// <summary>Finds stored API keys through the <see cref="AccessCache"/>. Expiry changes no row, so this class checks it on every call.</summary>
public sealed class ApiKeyLookup(IApiKeyStore store, AccessCache cache, DatabaseClock clock, TimeProvider time)
{
    private static readonly object AgentKeys = new();

    /// <summary>The key with this digest, even if it was revoked or has expired. Null if there never was such a key.</summary>
    public async ValueTask<FoundApiKey?> FindAsync(string digest)
    {
        var found = await cache.GetAsync(AccessScope.Keys, digest, () => store.LoadAsync(digest, CancellationToken.None));
        return found is { Status: ApiKeyStatus.Valid } && HasExpired(found.Key) ? found with { Status = ApiKeyStatus.Ended } : found;
    }

    /// <summary>The valid keys of agents, newest first.</summary>
    public async ValueTask<IEnumerable<ApiKey>> OfAgentsAsync() =>
        (await cache.GetAsync(AccessScope.Keys, AgentKeys, () => store.LoadAgentsAsync(CancellationToken.None))).Where(key => !HasExpired(key));

    private bool HasExpired(ApiKey key) => key.ExpiresAt is { } expiry && expiry <= (clock.IsKnown ? clock.Now : time.GetUtcNow());
}
