using System.Threading.Channels;
using Approvals.Actors.Messages;
using Approvals.Application;
using Approvals.Application.Changes;

namespace Approvals.Actors.Changes;

/// <summary>
/// Signals about commits of this node that were not sent to the other nodes yet. The queue is bounded and drops signals when it is full, because the
/// other nodes also poll the database. A node that runs alone has no receivers, so its queue keeps nothing.
/// </summary>
public sealed class PendingSignals : IReconcileSignals
{
    public const int Capacity = 20_000;

    private readonly Channel<Signal> channel = Channel.CreateBounded<Signal>(new BoundedChannelOptions(Capacity) { FullMode = BoundedChannelFullMode.DropWrite });
    private volatile Func<bool>? isOpen;

    internal ChannelReader<Signal> Waiting => channel.Reader;

    /// <summary>Raised when a signal was queued that should not wait for others.</summary>
    internal AsyncSignal Urgent { get; } = new();

    internal void Add(ApprovalChanged changed, bool isUrgent = false)
    {
        Add(new Signal(Changed: changed));
        if (isUrgent)
            Urgent.Raise();
    }

    /// <summary>Queues the signal that a recipient has a new in-app notification.</summary>
    public void Add(string recipient) => Add(new Signal(Recipient: recipient));

    public void OnChanged(string name)
    {
        Add(new Signal(Reconciler: name));
        Urgent.Raise();
    }

    /// <summary>Accepts signals from now on, whenever there are other nodes that receive them.</summary>
    internal void Open(Func<bool> hasReceivers) => isOpen = hasReceivers;

    private void Add(Signal signal)
    {
        if (isOpen?.Invoke() == true)
            channel.Writer.TryWrite(signal);
    }

    /// <summary>Exactly one of the values is set.</summary>
    internal readonly record struct Signal(ApprovalChanged? Changed = null, string? Recipient = null, string? Reconciler = null);
}
