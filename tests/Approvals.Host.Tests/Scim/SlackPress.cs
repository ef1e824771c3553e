using Approvals.Channels.Slack;
using Approvals.Domain.Participants;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Scim;

internal static class SlackPress
{
    /// <summary>Submits the Approve dialog of a request, and waits until the submission is handled.</summary>
    /// <param name="user">The id in Slack.</param>
    public static Task ApproveAsync(IServiceProvider node, string approval, string user)
    {
        var question = new SlackQuestion(Guid.Parse(approval), 1, new SlackReference("C0APPROVALS", "1700000000.000001"));
        var dialog = new SlackInteraction.ViewSubmission(Guid.NewGuid().ToString(), user, Verdict.Approve, question) { Text = "" };
        return node.GetRequiredService<SlackInteractionHandler>().HandleAsync(dialog, CancellationToken.None);
    }
}
