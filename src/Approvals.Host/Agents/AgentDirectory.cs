using Approvals.Application.Journal;
using Approvals.Application.Keys;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Caching.Memory;

namespace Approvals.Host.Agents;

/// <summary>Who the agents are, for the pages. Read every few seconds at most, because every inbox asks.</summary>
public sealed class AgentDirectory(IApiKeyStore store, IMemoryCache cache)
{
    private static readonly MemoryCacheEntryOptions ForAMoment = new() { AbsoluteExpirationRelativeToNow = TimeSpan.FromSeconds(2), Size = 1 };

    private static readonly IReadOnlyDictionary<Principal, AgentProfile> Nobody = new Dictionary<Principal, AgentProfile>();

    /// <returns>The profile of the newest key of each agent; nobody while the database does not answer, because a list is worth more than its groups.</returns>
    public async ValueTask<IReadOnlyDictionary<Principal, AgentProfile>> AllAsync()
    {
        if (cache.TryGetValue(nameof(AgentDirectory), out IReadOnlyDictionary<Principal, AgentProfile>? known))
            return known!;
        try
        {
            var agents = (await store.OfAgentsAsync(CancellationToken.None)).DistinctBy(key => key.Name).ToDictionary(key => Principal.Service(key.Name), key => key.Agent!);
            return cache.Set<IReadOnlyDictionary<Principal, AgentProfile>>(nameof(AgentDirectory), agents, ForAMoment);
        }
        catch (JournalException)
        {
            return Nobody;
        }
    }

    /// <summary>Called when a key was made or revoked on this node.</summary>
    public void Forget() => cache.Remove(nameof(AgentDirectory));
}
