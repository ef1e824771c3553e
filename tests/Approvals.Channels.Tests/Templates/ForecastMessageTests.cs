using Approvals.Channels.Slack;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;
using Approvals.Facts.Summary;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Templates;

public sealed class ForecastMessageTests
{
    private static readonly TemplateStore Store = new(null, TimeProvider.System, NullLogger<TemplateStore>.Instance);
    private static readonly ApprovalRequest Request = Messages.Request with { TimeoutAction = TimeoutAction.Approve };

    [Theory]
    [InlineData(false, ", then approved\n")]
    [InlineData(true, ", then moved to the next stage\n")]
    public void Message_says_what_a_stage_that_passes_leads_to(bool opensNextStage, string words) =>
        Render(new SilenceOutcome(Obstacle: null) { OpensNextStage = opensNextStage }).ShouldContain(words);

    [Fact]
    public void Message_without_a_forecast_promises_no_outcome() =>
        Render(forecast: null).ShouldContain(", then approved only if its approvers could have objected");

    [Theory]
    [InlineData("release-team", "(1 missing from group:release-team)")]
    [InlineData("<!channel>", "(1 missing)")]
    [InlineData("[click](example.com)", "(1 missing)")]
    public void Message_announces_a_rejection_and_names_only_groups_without_markup(string group, string shortage)
    {
        var forecast = new SilenceOutcome(SilenceObstacle.TooFewApprovers) { Missing = 1, Groups = [Principal.Group(group)] };

        Render(forecast)
            .ShouldContain($", then rejected, because too few approvers are able to vote near the deadline {shortage}");
    }

    [Fact]
    public void Card_of_a_silent_approver_says_why_the_next_stage_is_open()
    {
        Stage[] stages = [Request.Stages[0], Request.Stages[0] with { Name = "CFO", Rules = [new Rule([Principal.User("cfo")], 1)] }];
        var created = Messages.Pending(Request with { Stages = stages });
        var approval = created with { Stage = 1, SilentStages = new SilentStages([0], created.CreatedAt, []) };

        var card = SlackMessenger.PresentStateOf(Messages.About(approval, destination: "dm:ann@example.com"));

        card.Template.ShouldBe(MessageTemplates.Progress);
        Messages.ModelOf(card).Happening
            .ShouldBe("The CFO stage is now open, because nobody objected in the previous stage before its deadline");
    }

    [Fact]
    public void Decision_by_votes_after_silence_names_both()
    {
        var decision = new Decision(Outcome.Approved, Cause.Timeout, [Principal.User("cfo")]) { At = DateTimeOffset.UnixEpoch };

        How(decision).ShouldBe("by cfo after an earlier stage passed by timeout");
        How(decision with { By = [] }).ShouldBe("because the deadline passed");

        static string How(Decision made) =>
            DecisionSummary.Of((Approval.Decided)Messages.Rejected() with { Decision = made }).How.ToString();
    }

    private static string Render(SilenceOutcome? forecast)
    {
        var message = Messages.About(Messages.Pending(Request)) with { Forecast = forecast };
        return Store.Render(TemplatePart.EmailText, MessageTemplates.Requested, Messages.ModelOf(message)).ReplaceLineEndings("\n");
    }
}
