using Approvals.Application.Journal;
using Approvals.Domain.Principals;

namespace Approvals.Application.Keys;

/// <summary>Lists the agents for the pages.</summary>
public sealed class AgentDirectory(ApiKeyLookup keys)
{
    /// <returns>The profile of the newest key of each agent; nobody while the database does not answer, because a list is worth more than its groups.</returns>
    public async ValueTask<IReadOnlyDictionary<Principal, AgentProfile>> AllAsync()
    {
        try
        {
            return (await keys.OfAgentsAsync()).DistinctBy(key => key.Name).ToDictionary(key => Principal.Service(key.Name), key => key.Agent!);
        }
        catch (JournalException)
        {
            return new Dictionary<Principal, AgentProfile>();
        }
    }
}
