using Approvals.Application.Deliveries;
using Approvals.Domain.Notifications;

namespace Approvals.Channels.Deliveries;

/// <summary>
/// Decides what follows from the crashes that deliveries caused while they ran alone. The deliveries of an approval render the same content, so they share their
/// crashes. Otherwise a request would crash one node for each recipient, channel and reminder.
/// </summary>
internal sealed class CrashRules(ChannelDirectory directory)
{
    public const string MinimalReason = "The message was sent without details, because the full message crashed a node.";
    public const string FailureReason = "Sending this message, or another one about the same request, crashed a node twice.";

    /// <summary>How long a delivery waits before it tries again to pass the <see cref="AttemptGate"/>.</summary>
    public static readonly TimeSpan Postponement = TimeSpan.FromMilliseconds(250);

    private const int MostCrashes = 2;

    /// <summary>The outcome of a delivery that was not tried because a suspect runs alone, or because it is a suspect and cannot have its turn yet.</summary>
    public static DeliveryOutcome Postponed(LeasedDelivery delivery) =>
        new() { Delivery = delivery, Status = DeliveryStatus.Pending, After = Postponement, Held = delivery.IsHeld };

    /// <summary>
    /// The crashes that count against a delivery. The first crash of a message for people counts for all channels for people. The second counts only for its own
    /// channel, because each channel writes its own minimal message. The crashes of a message for a program count only for its destination.
    /// </summary>
    public int CrashesOf(LeasedDelivery delivery)
    {
        var crashes = delivery.Evidence.Crashes;
        // Any approval in a digest may have caused its crash, so that crash counts only for other digests.
        foreach (var other in delivery.Evidence.OtherCrashes.Where(other => !other.InDigest || delivery.Digest is not null))
        {
            if (other.Channel == delivery.Channel && (IsForPeople(other.Channel) || other.Destination == delivery.Destination))
                crashes = Math.Max(crashes, other.Count);
            else if (IsForPeople(other.Channel) && IsForPeople(delivery.Channel))
                crashes = Math.Max(crashes, 1);
        }

        return crashes;
    }

    public bool MustFail(LeasedDelivery delivery) => CrashesOf(delivery) >= MostCrashes;

    /// <summary>A program relies on the format of its messages, so only people get a minimal message.</summary>
    public bool NeedsMinimalMessage(LeasedDelivery delivery) => CrashesOf(delivery) > 0 && IsForPeople(delivery.Channel);

    /// <summary>After one crash every attempt runs alone, so that a second crash is counted.</summary>
    public Isolation IsolationOf(LeasedDelivery delivery) =>
        delivery.Evidence.Isolation == Isolation.None && CrashesOf(delivery) > 0 ? Isolation.Brief : delivery.Evidence.Isolation;

    private bool IsForPeople(string channel) => directory.Find(channel)?.IsForPeople == true;
}
