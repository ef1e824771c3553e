namespace Approvals.Channels;

/// <summary>
/// A way to send messages, such as Slack or e-mail. A channel knows the destinations of a recipient and sends a message once. The dispatcher decides
/// when, how often and in which order messages are sent, so a channel has no loop, no delay and no retry. Only configured channels are registered; a
/// delivery over another channel fails with an error that the requester can see.
/// </summary>
public interface IChannel
{
    /// <summary>The <see cref="ChannelType.Name"/> of the channel.</summary>
    string Name { get; }

    /// <inheritdoc cref="ChannelType.IsForPeople"/>
    bool IsForPeople => ChannelTypes.Find(Name)?.IsForPeople ?? true;

    /// <summary>
    /// How many messages one node sends at the same time; null: only the limit <c>Channels:Delivery:Concurrency</c>, which always applies. Further
    /// deliveries stay in the database, where other nodes can take them.
    /// </summary>
    int? Concurrency => null;

    /// <summary>
    /// True when the channel can update a message that it sent earlier, like a card in a chat. Then it receives messages with
    /// <see cref="OutgoingMessage.UpdateOnly"/> after the decision, and before it after each vote and whatever else changes who is waited on.
    /// </summary>
    bool CorrectsMessages => false;

    /// <summary>
    /// The destinations of a recipient, such as mail addresses. Several recipients may share a destination, such as a chat channel; each event is
    /// sent there once. The method depends only on configuration and makes no network call.
    /// </summary>
    /// <param name="recipient">The person, group or endpoint to notify.</param>
    /// <returns>
    /// Texts that are safe to store and to show, so no secret address; empty when the channel does not reach the recipient. An exception counts as
    /// empty, and the requester sees its message.
    /// </returns>
    IReadOnlyList<string> DestinationsOf(Recipient recipient);

    /// <summary>
    /// The address behind a destination that is only a name, such as the URL of a webhook; null when the destination is the address. When the address
    /// changes, a destination that was disabled is used again. Only a digest of the address is stored.
    /// </summary>
    string? AddressOf(string destination) => null;

    /// <summary>Sends a message once.</summary>
    /// <param name="message">
    /// The message. The same <see cref="OutgoingMessage.Id"/> may come again although the first call arrived, so pass the id on where the receiver
    /// can use it.
    /// </param>
    /// <param name="cancellationToken">Is cancelled after <c>Channels:Delivery:SendTimeout</c>.</param>
    /// <returns>What happened. An exception counts as <see cref="SendResult.TryLater"/> with its message.</returns>
    Task<SendResult> SendAsync(OutgoingMessage message, CancellationToken cancellationToken);
}
