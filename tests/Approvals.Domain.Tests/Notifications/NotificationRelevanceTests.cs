using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Notifications;

/// <summary>Which notifications are obsolete after the approval has changed.</summary>
public sealed class NotificationRelevanceTests
{
    private static readonly ApprovalRequest TwoStages = Request(stages: [StageOf(TwoOf(Ann.Self, Bob.Self, Security)), StageOf(OneOf(Carl.Self))]);

    private static Scenario Given(params Approvals.Domain.ApprovalCommand[] commands) =>
        commands.Aggregate(Scenario.Given().When(Create(TwoStages)), (scenario, command) => scenario.When(command));

    [Fact]
    public void Vote_is_asked_for_only_while_the_stage_is_open_and_the_vote_is_missing()
    {
        var scenario = Given(Approve(Ann));
        NotificationRelevance.IsAsked(scenario.Open(), "user:ann").ShouldBeFalse("she has voted");
        NotificationRelevance.IsAsked(scenario.Open(), "user:bob").ShouldBeTrue();
        NotificationRelevance.IsAsked(scenario.Open(), "group:security").ShouldBeTrue();
        NotificationRelevance.IsAsked(scenario.Open(), "user:carl").ShouldBeFalse("his stage is not open");
        scenario.When(Approve(Bob));
        NotificationRelevance.IsAsked(scenario.Open(), "user:carl").ShouldBeTrue();
        NotificationRelevance.IsAsked(scenario.Open(), "group:security").ShouldBeFalse("the stage is over");
    }

    [Fact]
    public void Request_to_vote_is_obsolete_after_the_vote_the_stage_or_the_decision()
    {
        var scenario = Given();
        ObsoleteReason(scenario, NotificationKind.Requested, "user:ann", asks: true).ShouldBeNull();
        scenario.When(Approve(Ann));
        ObsoleteReason(scenario, NotificationKind.Reminder, "user:ann", asks: true).ShouldNotBeNull();
        ObsoleteReason(scenario, NotificationKind.Reminder, "user:bob", asks: true).ShouldBeNull();
        scenario.When(Approve(Bob));
        ObsoleteReason(scenario, NotificationKind.Requested, "group:security", asks: true).ShouldNotBeNull();
        scenario.When(Approve(Carl));
        ObsoleteReason(scenario, NotificationKind.StageOpened, "user:carl", asks: true).ShouldBe("The approval is decided.");
        ObsoleteReason(scenario, NotificationKind.Requested, "user:eve@example.com", asks: false).ShouldBe("The approval is decided.", "a watcher is told of the decision");
    }

    [Theory]
    // Ann was asked and has voted. Only a message that asks for a vote is dropped after the vote.
    [InlineData("user:ann", true)]
    [InlineData("user:bob", true)]
    [InlineData("user:rita", false)]
    [InlineData("user:eve@example.com", false)]
    [InlineData("user:gus@example.com", false)]
    public void Escalation_asks_all_but_the_requester_and_the_notified_users_for_a_vote(string recipient, bool asks)
    {
        var request = TwoStages with { NotifyUsers = ["eve@example.com", "Gus@example.com"] };
        var approval = Scenario.Given().When(Create(request)).When(Approve(Ann)).Approval!;
        NotificationRelevance.AsksForVote(approval, NotificationKind.Escalated, recipient).ShouldBe(asks);
    }

    [Theory]
    [InlineData(NotificationKind.VoteCast)]
    [InlineData(NotificationKind.Commented)]
    [InlineData(NotificationKind.Escalated)]
    [InlineData(NotificationKind.Decided)]
    public void Notification_to_the_requester_is_not_obsolete_after_the_decision(NotificationKind kind) =>
        ObsoleteReason(Given(Approve(Ann), Approve(Bob), Approve(Carl)), kind, "user:rita", asks: false).ShouldBeNull();

    [Theory]
    [InlineData("webhook:")]
    [InlineData("callback:build")]
    public void Notification_to_an_endpoint_is_not_obsolete_after_the_decision(string endpoint) =>
        ObsoleteReason(Given(Approve(Ann), Approve(Bob), Approve(Carl)), NotificationKind.Requested, endpoint, asks: false).ShouldBeNull();

    private static string? ObsoleteReason(Scenario scenario, NotificationKind kind, string recipient, bool asks) =>
        NotificationRelevance.ObsoleteReason(scenario.Approval!, kind, recipient, asks);
}
