using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Domain.Reporting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Templates;

public sealed class ResultMessageTests
{
    private const string Secret = "A1b2C3d4E5f6G7h8I9j0K1l2M3n4O5p6Q7r8";

    private static readonly TemplateStore Store = new(null, TimeProvider.System, NullLogger<TemplateStore>.Instance);

    [Fact]
    public void Failure_is_shown_as_a_report_with_masked_secrets_in_every_channel()
    {
        var approval = Messages.Reported(ResultOutcome.Failed, $"Login with ghp_{Secret} was denied");
        var model = Messages.ModelOf(Messages.About(approval, MessageTemplates.Failed));

        foreach (var part in TemplatePart.All)
        {
            var text = Store.Render(part, MessageTemplates.Failed, model);
            text.ShouldContain("failed");
            text.ShouldNotContain("Approved", Case.Sensitive);
            text.ShouldNotContain(Secret);
            if (part.Syntax == Syntax.Line)
                continue;
            text.ShouldContain("reported that the action failed with exit code 0");
            text.ShouldContain("masked secret");
        }
    }

    [Fact]
    public void Delayed_failure_says_that_the_next_attempt_has_started()
    {
        var model = Messages.ModelOf(Messages.About(Messages.Retried(outcome: null), MessageTemplates.Failed));

        foreach (var text in TemplatePart.All.Where(part => part.Syntax != Syntax.Line).Select(RenderFailure))
        {
            text.ShouldContain("Started the second attempt since then.");
            text.ShouldContain("Disk full");
        }

        string RenderFailure(TemplatePart part) => Store.Render(part, MessageTemplates.Failed, model);
    }

    [Theory]
    [InlineData(ResultOutcome.Succeeded)]
    [InlineData(ResultOutcome.Failed)]
    public void Updated_message_shows_the_decision_and_the_result(ResultOutcome outcome)
    {
        var model = Messages.ModelOf(Messages.About(Messages.Reported(outcome, "Three hosts"), MessageTemplates.Decided));

        foreach (var part in new[] { TemplatePart.Slack, TemplatePart.Discord })
        {
            var text = Store.Render(part, MessageTemplates.Decided, model);
            text.ShouldContain("Approved");
            text.ShouldContain($"reported that the action {outcome}");
            text.ShouldContain("Three hosts");
        }
    }
}
