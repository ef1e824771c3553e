using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;

namespace Approvals.Channels.Tests.Templates;

public sealed class MessageTemplateTests
{
    [Theory]
    [InlineData(NotificationKind.Requested, true, "approval-requested")]
    [InlineData(NotificationKind.StageOpened, true, "approval-requested")]
    [InlineData(NotificationKind.StageOpened, false, "approval-progress")]
    [InlineData(NotificationKind.Delegated, true, "approval-requested")]
    [InlineData(NotificationKind.Delegated, false, "approval-progress")]
    [InlineData(NotificationKind.Reminder, true, "approval-reminder")]
    [InlineData(NotificationKind.Escalated, true, "approval-escalated")]
    [InlineData(NotificationKind.Decided, false, "approval-decided")]
    [InlineData(NotificationKind.VoteCast, false, "approval-progress")]
    [InlineData(NotificationKind.Undelivered, false, "approval-undelivered")]
    public void Template_depends_on_the_event_and_on_whether_the_recipient_may_vote(NotificationKind kind, bool asks, string template) =>
        MessageTemplates.For(kind, asks).ShouldBe(template);

    [Fact]
    public void Template_exists_for_every_kind_of_notification() =>
        Enum.GetValues<NotificationKind>().ShouldAllBe(kind => MessageTemplates.All.Contains(MessageTemplates.For(kind, true)));
}
