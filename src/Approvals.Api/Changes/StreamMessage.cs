namespace Approvals.Api.Changes;

/// <summary>One change as a subscriber receives it. It says which approval to read again, but contains nothing of its content.</summary>
/// <param name="Type">An event type of the audit log, or <c>notification</c>.</param>
/// <param name="Id">The id of the approval; empty for types without an approval.</param>
/// <param name="Version">The version of the approval; 0 for types without an approval.</param>
public sealed record StreamMessage(string Type, Guid Id, int Version)
{
    /// <summary>All event types for which this message stands; null when there is only one.</summary>
    public IReadOnlyList<string>? Types { get; init; }

    public bool IsDecision => Type == "decided";

    /// <summary>Joins two messages about one approval: the newer one, with the types of both.</summary>
    public static StreamMessage Merge(StreamMessage a, StreamMessage b)
    {
        IReadOnlyList<string> types = [.. (a.Types ?? [a.Type]).Union(b.Types ?? [b.Type], StringComparer.Ordinal)];
        return (a.Version > b.Version ? a : b) with { Types = types.Count > 1 ? types : null };
    }

    /// <summary>
    /// The caller has a new in-app notification. This message is not repeated after a reconnect, because the client then reads the count.
    /// </summary>
    public static readonly StreamMessage Notification = new("notification", Guid.Empty, 0);
}
