using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Templates;

/// <summary>The message about a vote that completes a stage. Its count of approvals already belongs to the next stage.</summary>
public sealed class ProgressTests
{
    private static readonly TemplateStore Store = new(null, TimeProvider.System, NullLogger<TemplateStore>.Instance);

    [Fact]
    public void Every_channel_names_the_stage_of_the_vote()
    {
        foreach (var part in TemplatePart.All.Where(part => part != TemplatePart.EmailSubject))
            Render(part, "release").ShouldContain("voted to approve in stage 1 of 2 (review)", customMessage: part.ToString());
    }

    [Theory]
    [InlineData("release", "Stage 2 of 2 (release): 0 of 1 approval. ann@example.com approved earlier.")]
    [InlineData(null, "Stage 2 of 2: 0 of 1 approval. ann@example.com approved earlier.")]
    public void Count_of_approvals_names_its_stage(string? name, string expected)
    {
        foreach (var part in (TemplatePart[])[TemplatePart.EmailText, TemplatePart.EmailHtml, TemplatePart.Slack])
            Render(part, name).ShouldContain(expected, customMessage: part.ToString());
    }

    private static string Render(TemplatePart part, string? secondStage)
    {
        var request = Messages.Request with { Stages = [new("review", [new Rule([Messages.Ann.Self], 1)]), new(secondStage, [new Rule([Principal.User("bob@example.com")], 1)])] };
        var approval = Messages.Pending(request, new ApprovalCommand.CastVote(Messages.Ann, Verdict.Approve));
        var message = Messages.About(approval, MessageTemplates.Progress, recipient: "user:ci@example.com") with { Event = NotificationKind.VoteCast };
        // Discord escapes the characters of Markdown with backslashes.
        return Store.Render(part, MessageTemplates.Progress, Messages.ModelOf(message)).Replace("\\", "", StringComparison.Ordinal);
    }
}
