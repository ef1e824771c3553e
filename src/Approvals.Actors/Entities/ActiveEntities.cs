using System.Collections.Concurrent;
using Akka.Actor;

namespace Approvals.Actors.Entities;

/// <summary>The entities that this process holds in memory, one for each approval, with the time of their last use.</summary>
internal sealed class ActiveEntities(TimeProvider time)
{
    private readonly ConcurrentDictionary<Guid, ActiveEntity> all = new();

    public int Count => all.Count;

    /// <summary>Visits every entity, so that queuing a command needs no shared counter.</summary>
    public int CountQueued() => all.Sum(entry => entry.Value.Queued);

    public ActiveEntity Add(Guid id, IActorRef self) => all[id] = new ActiveEntity(id, self, time.GetTimestamp());

    /// <summary>Removes only this entity, because its successor may already have begun under the same id.</summary>
    public void Remove(ActiveEntity entity) => all.TryRemove(KeyValuePair.Create(entity.Id, entity));

    /// <summary>
    /// Returns null when there is none. If the entity stops before it handles a command, <see cref="DeadLetterResponder"/> answers the command.
    /// </summary>
    public IActorRef? Find(Guid id) => all.TryGetValue(id, out var entity) ? entity.Self : null;

    /// <summary>The entities that were unused for too long and, above the maximum, the least recently used ones.</summary>
    public IReadOnlyCollection<ActiveEntity> Surplus(ActorOptions options)
    {
        List<ActiveEntity> idle = [], kept = [];
        foreach (var (_, entity) in all)
            (time.GetElapsedTime(entity.LastUsed) > (entity.IsTerminal ? options.TerminalIdleAfter : options.IdleAfter) ? idle : kept).Add(entity);
        if (kept.Count > options.MaxActive)
        {
            // Goes a tenth below the maximum, so that the next new entity does not cause another sort.
            idle.AddRange(kept.OrderBy(entity => entity.LastUsed).Take(kept.Count - options.MaxActive * 9 / 10));
        }

        return idle;
    }
}
