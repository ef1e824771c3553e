using Approvals.Application.Deliveries;
using Approvals.Application.Notices;

namespace Approvals.Channels.Notices;

/// <summary>Makes one attempt to send the delivery of a notice.</summary>
internal sealed class NoticeSender(INoticeStore store, PublicLinks links)
{
    public async Task<SendResult> SendAsync(LeasedDelivery delivery, IChannel channel, CancellationToken cancellationToken)
    {
        if (channel is not INoticeChannel sender || NoticeId.Parse(delivery.Note ?? "") is not { } change)
            return new SendResult.GiveUp("This notice cannot be sent on this channel.");
        var notice = await store.ReadAsync(change, cancellationToken);
        var message = new OutgoingNotice(
            delivery.Id, delivery.Destination, NoticeText.Headline(notice), NoticeText.Lines(notice), links.To(NoticeText.Path));
        return await sender.SendNoticeAsync(message, cancellationToken);
    }
}
