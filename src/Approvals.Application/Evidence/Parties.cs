using Approvals.Application.Keys;
using Approvals.Application.People;
using Approvals.Domain.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Application.Evidence;

/// <summary>Reads each name once for an export.</summary>
internal sealed class Parties(KeyLineage lineage, PersonDirectory people, CancellationToken cancellationToken)
{
    private readonly Dictionary<(Principal Name, Guid? Key), Party> parties = [];

    /// <summary>A participant of a request. The server neither requests nor votes, so one of its names means an older API key.</summary>
    public Task<Party> OfAsync(Principal name) => ReadAsync(name, key: null);

    /// <summary>The actor of a logged change. Nobody is behind the server's own changes.</summary>
    /// <param name="key">The API key that was used; null if it is not known.</param>
    public async Task<Party> OfAsync(Principal name, Guid? key) =>
        key is null && ServerNames.Contains(name) ? new Party(name, [name], [], []) : await ReadAsync(name, key);

    private async Task<Party> ReadAsync(Principal name, Guid? key)
    {
        if (parties.TryGetValue((name, key), out var known))
            return known;
        var creators = (await lineage.CreatorsOfAsync(name, key, cancellationToken)).Select(creator => creator.Name).ToList();
        var creatorNames = new HashSet<Principal>();
        foreach (var creator in creators)
            creatorNames.UnionWith(await NamesOfAsync(creator));
        return parties[(name, key)] = new Party(name, await NamesOfAsync(name), creators, creatorNames);
    }

    /// <summary>An erased actor can be any erased person in a request, because a request does not keep the log's pseudonym.</summary>
    public async Task<Party?> ActorOfAsync(LoggedAct act)
    {
        if (act.Actor is not { } actor)
            return null;
        var party = await OfAsync(actor, act.Via);
        return PersonEraser.IsErased(actor.Text) ? party with { Names = [.. party.Names, PersonEraser.Placeholder] } : party;
    }

    /// <summary>A request under a legal hold still has the name of an erased user, whom the server no longer knows.</summary>
    public async Task<bool> MayBeErasedAsync(Principal? name) =>
        name is { IsUser: true } && (PersonEraser.IsErased(name.Text) || await people.FindAsync(name, cancellationToken) is null);

    private async Task<HashSet<Principal>> NamesOfAsync(Principal name)
    {
        var person = name.IsUser ? await people.FindAsync(name, cancellationToken) : null;
        return [name, .. person?.Names.Select(held => held.Name) ?? []];
    }
}
