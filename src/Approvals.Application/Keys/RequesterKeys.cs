using Approvals.Domain.Principals;

namespace Approvals.Application.Keys;

/// <summary>Lists the services that can create requests: unexpired stored keys, configured keys and workloads.</summary>
public sealed class RequesterKeys(IApiKeyStore store, IConfiguredApiKeys configured, TimeProvider time)
{
    /// <returns>One caller for each credential, because the keys of one service can have different groups.</returns>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    public async Task<IReadOnlyList<Caller>> ListAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var stored = (await store.AllAsync(cancellationToken))
            .Where(key => !(key.ExpiresAt <= now) && key.Roles.Contains("requester"))
            .Select(key => new Caller(Principal.Service(key.Name), [.. key.Groups.Select(Principal.Group)], Roles.Requester));
        return [.. configured.Callers.Where(caller => caller.Is(Roles.Requester)), .. stored];
    }
}
