using Approvals.Application.Changes;

namespace Approvals.Api.Changes;

/// <summary>
/// A message of the WebSocket: <c>{position}</c>; <c>{position, type, id, version}</c>, with <c>types</c> when it stands for several events;
/// <c>{position, type: "notification"}</c>; or <c>{type: "reset"}</c>. Each position has its <c>cursor</c>.
/// </summary>
public sealed record StreamFrame(long? Position, string? Type = null)
{
    public static readonly StreamFrame Reset = new(null, "reset");

    public Guid? Id { get; init; }

    public int? Version { get; init; }

    public IReadOnlyList<string>? Types { get; init; }

    /// <summary>The position with its check (<see cref="StreamPosition"/>); null if it has none.</summary>
    public long? Cursor { get; private init; }

    /// <param name="message">Null for the position alone.</param>
    public static StreamFrame Of(long cursor, StreamMessage? message = null)
    {
        var position = StreamPosition.PositionIn(cursor);
        var frame = message is null || message.Id == Guid.Empty
            ? new StreamFrame(position, message?.Type)
            : new StreamFrame(position, message.Type) { Id = message.Id, Version = message.Version, Types = message.Types };
        return frame with { Cursor = cursor == position ? null : cursor };
    }
}
