using Akka.Actor;

namespace Approvals.Actors.Entities;

internal sealed class ActiveEntity(Guid id, IActorRef self, long lastUsed)
{
    private long lastUsed = lastUsed;
    private volatile bool isTerminal = true;
    private volatile int queued;

    public Guid Id => id;

    public IActorRef Self => self;

    public long LastUsed => Volatile.Read(ref lastUsed);

    /// <summary>True when the approval is decided or does not exist, so the entity need not stay in memory for long.</summary>
    public bool IsTerminal
    {
        get => isTerminal;
        set => isTerminal = value;
    }

    /// <summary>The number of commands that wait for the entity's current write or read.</summary>
    public int Queued
    {
        get => queued;
        set => queued = value;
    }

    public void Use(long now) => Volatile.Write(ref lastUsed, now);
}
