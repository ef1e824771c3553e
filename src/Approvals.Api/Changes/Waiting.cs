namespace Approvals.Api.Changes;

/// <summary>The messages that were taken from a <see cref="StreamClient"/>.</summary>
/// <param name="IsReset">Some messages may have been missed, so the subscriber has to read everything again.</param>
/// <param name="IsSlow">The subscriber reads too slowly and has to be disconnected.</param>
public sealed record Waiting(IReadOnlyList<StreamMessage> Messages, bool IsReset, bool IsSlow)
{
    /// <summary>The position that came with the messages, or 0 if none did.</summary>
    public long Position { get; init; }
}
