using System.Security.Cryptography;
using System.Text;
using Approvals.Domain.Preferences;

namespace Approvals.Domain.Notifications;

/// <summary>
/// The id of a delivery: a UUID of version 8 (RFC 9562) from the SHA-256 of approval, version, time, event, channel and destination, one per line. The
/// id is the same whichever node makes the delivery and however often it is sent, so that a receiver recognises repeats. The time is part of it because
/// after a restore another event can have the version of one that was lost, and its receivers must not take it for a repeat.
/// </summary>
public static class DeliveryId
{
    /// <summary>The id of the delivery for an event to a destination.</summary>
    /// <param name="version">The version of the event.</param>
    /// <param name="createdAt">The <see cref="OutboxMessage.CreatedAt"/> of the event. It counts in milliseconds, because SQLite stores no smaller unit.</param>
    public static Guid Of(Guid approvalId, int version, DateTimeOffset createdAt, NotificationKind kind, string channel, string destination)
    {
        Span<byte> hash = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(Encoding.UTF8.GetBytes($"{approvalId:D}\n{version}\n{createdAt.ToUnixTimeMilliseconds()}\n{kind}\n{channel}\n{destination}"), hash);
        hash[6] = (byte)(hash[6] & 0x0f | 0x80);
        hash[8] = (byte)(hash[8] & 0x3f | 0x80);
        return new Guid(hash[..16], bigEndian: true);
    }
}
