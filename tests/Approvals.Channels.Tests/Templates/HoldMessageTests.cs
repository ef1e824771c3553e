using Approvals.Channels.Slack;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Channels.Tests.Templates;

/// <summary>The recipients and the text of messages about a hold.</summary>
public sealed class HoldMessageTests
{
    private const string Requester = "user:ci@example.com";

    private static readonly DateTimeOffset Now = new(2026, 1, 31, 9, 30, 0, TimeSpan.Zero);
    private static readonly ApprovalRequest Scheduled = Messages.Request with { NotBefore = Now.AddDays(1) };
    private static readonly ApprovalRequest Automatic = Messages.Request with { AutoApprove = new() { Path = "", Op = "exists" } };
    private static readonly TemplatePart[] Parts = [.. TemplatePart.All.Where(part => part != TemplatePart.EmailSubject)];

    private static readonly Freeze Incident =
        new() { Id = Guid.NewGuid(), Reason = "Database outage", From = Now, CreatedAt = Now, CreatedBy = Principal.User("root") };

    private readonly Guid id = Guid.NewGuid();
    private FreezeSet freezes = new(1, [Incident]);
    private Approval? state;

    [Fact]
    public void Approvers_get_one_message_and_the_requester_learns_of_the_hold_and_the_release()
    {
        Create(Messages.Request);

        Approve().ShouldBe(["Held user:bob@example.com", $"Held {Requester}"], ignoreOrder: true);
        Lift().ShouldBe([$"Decided {Requester}"]);
        Render(TemplatePart.EmailText, Message(NotificationKind.Decided)).ShouldContain(", and released from its hold");
    }

    [Fact]
    public void Next_approval_is_called_final_only_without_a_hold()
    {
        Create(Messages.Request);
        Render(TemplatePart.EmailText, Message(NotificationKind.Requested)).ShouldContain("The next approval can be final.");

        Lift();
        Render(TemplatePart.EmailText, Message(NotificationKind.Requested)).ShouldContain("The next approval is final.");
    }

    [Fact]
    public void Automatic_approval_on_hold_notifies_the_initiator_and_the_webhook_but_no_approver()
    {
        Create(Automatic with { Initiator = Principal.User("dana"), Callback = "ci" })
            .ShouldBe(["Requested callback:ci", $"Held {Requester}", "Held user:dana"]);
        Messages.ModelOf(Message(NotificationKind.Held)).ProgressLine
            .ShouldBe("It has its approvals, and is on hold until the freeze (“Database outage”) is lifted.");

        Lift().ShouldBe([$"Decided {Requester}", "Decided user:dana", "Decided callback:ci"]);
    }

    [Fact]
    public void Request_that_expires_on_hold_notifies_no_approver_who_was_never_asked()
    {
        Create(Automatic with { ValidForMs = 60_000 });

        Run(new ApprovalCommand.RunDueTimers(), Now.AddHours(1)).ShouldBe([$"Decided {Requester}"]);
        Messages.ModelOf(Message(NotificationKind.Decided)).Happening.ShouldBe("Rejected because it was on hold for too long");
    }

    [Fact]
    public void Request_that_is_held_at_creation_still_supersedes_older_requests() =>
        Create(Automatic with { Concurrency = "production" }).ShouldContain($"Requested {Notification.Nobody}");

    [Fact]
    public void Request_that_cannot_wait_for_its_hold_is_not_described_as_rejected_by_a_rule()
    {
        Create(Scheduled with { WaitsForMs = 60_000 });

        Messages.ModelOf(Message(NotificationKind.Decided)).Happening
            .ShouldBe("Rejected because the requester can't wait until the hold ends");
    }

    [Fact]
    public void Retraction_asks_the_other_approvers_again()
    {
        Create(Messages.Request);
        Approve();

        Run(new ApprovalCommand.RetractVote(Messages.Ann), Now)
            .ShouldBe([$"VoteRetracted {Requester}", "StageOpened user:bob@example.com"]);
    }

    [Fact]
    public void Late_message_about_a_hold_is_dropped_for_the_requester_and_gives_an_approver_the_outcome()
    {
        Create(Messages.Request);
        Approve();
        Lift();

        NotificationRelevance.ObsoleteReason(state!, NotificationKind.Held, Requester, asks: false).ShouldNotBeNull();
        NotificationRelevance.ObsoleteReason(state!, NotificationKind.Held, "user:bob@example.com", asks: false).ShouldBeNull();
        Render(TemplatePart.EmailText, Message(NotificationKind.Held)).ShouldContain("Approved by ann");
    }

    [Fact]
    public void Every_channel_says_what_a_ready_request_waits_for()
    {
        Create(Messages.Request);
        Approve();
        var card = SlackMessenger.PresentStateOf(Message(NotificationKind.Requested));

        Messages.ModelOf(card).Buttons.ShouldBe(false);
        foreach (var text in Parts.Select(part => Render(part, card)))
        {
            text.ShouldContain("It has its approvals");
            text.ShouldContain("Database outage");
            text.ShouldNotContain("Waiting for");
        }
    }

    [Fact]
    public void Every_request_for_a_vote_shows_the_start_time_in_the_zone_of_its_reader()
    {
        var message = Messages.About(Messages.Pending(Scheduled)) with { TimeZone = LocalTime.Zone("Pacific/Honolulu")! };

        foreach (var part in Parts)
            Render(part, message).ShouldContain("31 Jan 2026, 23");
    }

    [Theory]
    [InlineData("1 Feb 2026", false)]
    [InlineData("", true)]
    public void Template_that_leaves_out_the_start_time_cannot_offer_Approve(string shown, bool needsReview)
    {
        var message = Messages.About(Messages.Pending(Scheduled));
        var text = Render(TemplatePart.EmailText, message).Replace("1 Feb 2026", shown, StringComparison.Ordinal);

        MessageModel.Of(message, Messages.Links.Approval, buttons: true, render: _ => [text]).NeedsReview.ShouldBe(needsReview);
    }

    [Fact]
    public void Preference_for_decisions_applies_to_holds()
    {
        var channels = new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal) { ["decided"] = ["slack"] };

        new PersonalPreferences(channels).ChannelsFor(NotificationKind.Held).ShouldBe(["slack"]);
    }

    private static string Render(TemplatePart part, OutgoingMessage message) =>
        TemplateStore.RenderBuiltIn(part, message.Template, Messages.ModelOf(message));

    private OutgoingMessage Message(NotificationKind kind) =>
        Messages.About(state!.Under(freezes), MessageTemplates.For(kind, asks: false)) with { Event = kind };

    private string[] Create(ApprovalRequest request) =>
        Run(new ApprovalCommand.Create(Messages.Requester, request, MinimumPolicy.None), Now);

    private string[] Approve() => Run(new ApprovalCommand.CastVote(Messages.Ann, Verdict.Approve), Now);

    private string[] Lift()
    {
        freezes = new FreezeSet(2, []);
        return Run(new ApprovalCommand.RunDueTimers(), Now);
    }

    /// <returns>The kind and the recipient of each notification.</returns>
    private string[] Run(ApprovalCommand command, DateTimeOffset at)
    {
        var result = Decider.Decide(id, state, command, at, freezes: freezes);
        result.Refusal.ShouldBeNull();
        var notifications = NotificationRules.ForCommit(state, result.Events);
        state = result.After;
        return [.. notifications.Select(notification => $"{notification.Kind} {notification.Recipient}")];
    }
}
