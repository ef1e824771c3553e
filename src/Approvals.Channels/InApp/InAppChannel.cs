using Approvals.Domain.Requests;

namespace Approvals.Channels.InApp;

/// <summary>In-app notifications. The pages read them from the row of the delivery, so there is nothing to send.</summary>
public sealed class InAppChannel : IChannel
{
    public string Name => ChannelNames.InApp;

    /// <summary>
    /// The recipient's own name, because the pages select notifications by it. Endpoints have no pages, so they have no destination.
    /// </summary>
    public IReadOnlyList<string> DestinationsOf(Recipient recipient) => recipient.Endpoint is null ? [recipient.Name] : [];

    public Task<SendResult> SendAsync(OutgoingMessage message, CancellationToken cancellationToken) =>
        Task.FromResult<SendResult>(new SendResult.Delivered());
}
