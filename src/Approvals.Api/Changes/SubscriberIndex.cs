using Approvals.Application.Reading;

namespace Approvals.Api.Changes;

/// <summary>Finds the subscribers of an approval by the names in its audience, without a search through all subscribers.</summary>
public sealed class SubscriberIndex
{
    private readonly Lock gate = new();
    private readonly HashSet<StreamClient> everything = [];
    private readonly Dictionary<string, HashSet<StreamClient>> byName = new(StringComparer.Ordinal);
    private readonly Dictionary<string, HashSet<StreamClient>> byAddress = new(StringComparer.Ordinal);

    public int Count { get; private set; }

    /// <summary>Whether there is a subscriber who may not see everything.</summary>
    public bool NeedsAudience
    {
        get
        {
            lock (gate)
                return Count > everything.Count;
        }
    }

    public void Add(StreamClient client)
    {
        lock (gate)
        {
            Count++;
            foreach (var list in ListsOf(client))
                list.Add(client);
        }
    }

    public void Remove(StreamClient client)
    {
        lock (gate)
        {
            Count--;
            foreach (var list in ListsOf(client))
                list.Remove(client);
            foreach (var name in client.Names.Where(name => byName.TryGetValue(name, out var list) && list.Count == 0))
                byName.Remove(name);
            foreach (var name in client.Addresses.Where(name => byAddress.TryGetValue(name, out var list) && list.Count == 0))
                byAddress.Remove(name);
        }
    }

    public IReadOnlyCollection<StreamClient> All()
    {
        lock (gate)
            return byName.Values.SelectMany(list => list).Concat(everything).ToHashSet();
    }

    /// <summary>The recipients whose in-app notifications the subscribers see.</summary>
    public IReadOnlyCollection<string> Addresses
    {
        get
        {
            lock (gate)
                return [.. byAddress.Keys];
        }
    }

    /// <summary>The subscribers who see the in-app notifications of a recipient.</summary>
    public IReadOnlyCollection<StreamClient> FindByRecipient(string recipient)
    {
        lock (gate)
            return byAddress.TryGetValue(recipient, out var list) ? [.. list] : [];
    }

    /// <summary>The subscribers whom this audience names, and those who see everything.</summary>
    public IReadOnlyCollection<StreamClient> FindByAudience(Audience? audience)
    {
        lock (gate)
        {
            if (audience is null)
                return [.. everything];
            var found = new HashSet<StreamClient>(everything);
            foreach (var name in audience.Principals.Append(audience.Requester))
            {
                if (byName.TryGetValue(name, out var list))
                    found.UnionWith(list);
            }

            return found;
        }
    }

    private IEnumerable<HashSet<StreamClient>> ListsOf(StreamClient client) => client.Addresses.Select(name => ListOf(byAddress, name)).Concat(
        client.Caller.ReadsEverything ? [everything] : client.Names.Select(name => ListOf(byName, name)));

    private static HashSet<StreamClient> ListOf(Dictionary<string, HashSet<StreamClient>> lists, string name) =>
        lists.TryGetValue(name, out var list) ? list : lists[name] = [];
}
