namespace Approvals.Channels.Slack;

/// <summary>The reference of a message in Slack, stored as <c>CHANNEL/TS</c>, and several of them with commas in between.</summary>
/// <param name="Channel">Slack's id of the conversation.</param>
/// <param name="Ts">Slack's id of the message within the conversation.</param>
public sealed record SlackReference(string Channel, string Ts)
{
    /// <summary>True for a direct message.</summary>
    public bool IsPrivate => Channel.StartsWith('D');

    public static SlackReference? Parse(string? text) =>
        text?.Split('/') is [{ Length: > 0 } channel, { Length: > 0 } ts] ? new(channel, ts) : null;

    public static IReadOnlyList<SlackReference> ListOf(string? text) => [.. text?.Split(',').Select(Parse).OfType<SlackReference>() ?? []];

    public override string ToString() => $"{Channel}/{Ts}";
}
