namespace Approvals.Channels;

/// <summary>A channel that can also send a message that is not about a request.</summary>
public interface INoticeChannel : IChannel
{
    /// <summary>Sends the notice once, under the same rules as <see cref="IChannel.SendAsync"/>.</summary>
    Task<SendResult> SendNoticeAsync(OutgoingNotice notice, CancellationToken cancellationToken);
}
