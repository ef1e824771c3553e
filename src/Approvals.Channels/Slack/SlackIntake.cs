using System.Text.Json.Nodes;
using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Domain.Participants;
using Approvals.Domain.Requests;

namespace Approvals.Channels.Slack;

/// <summary>Checks and queues the interactions that arrive at the request URL or through Socket Mode.</summary>
public sealed class SlackIntake(SlackOptions options, SlackInteractionQueue queue, IApprovalReader approvals, TimeProvider time, TimeLimits? timeLimits = null)
{
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(1);

    /// <returns>Null if the queue is full.</returns>
    /// <exception cref="System.Text.Json.JsonException">The text is not a payload.</exception>
    /// <exception cref="InvalidOperationException">A part of the payload has the wrong type.</exception>
    public async Task<Receipt?> AcceptAsync(string payload)
    {
        if (SlackInteraction.Parse(payload) is not { } interaction || !options.TakesDecisions)
            return new Receipt(null, Task.CompletedTask);
        if (interaction is SlackInteraction.ViewSubmission submission && submission.ErrorAnswer(await RequestOfAsync(submission)) is { } errors)
            return new Receipt(errors, Task.CompletedTask);
        return queue.TryEnqueue(interaction, out var handled) ? new Receipt(null, handled) : null;
    }

    /// <summary>Null for a rejection, which has no inputs, and when the request is not there in time, because Slack waits for 3 seconds only.</summary>
    private async Task<ApprovalRequest?> RequestOfAsync(SlackInteraction.ViewSubmission submission)
    {
        if (submission.Verdict == Verdict.Reject)
            return null;
        using var timeout = new CancellationTokenSource((timeLimits ?? TimeLimits.Standard).Scale(ReadTimeout), time);
        try
        {
            return (await approvals.FindAsync(submission.Question.Approval, timeout.Token))?.Request;
        }
        catch (Exception late) when (late is OperationCanceledException or JournalException)
        {
            return null;
        }
    }

    /// <param name="Answer">What Slack must get in the response, such as the errors in a dialog.</param>
    /// <param name="Handled">Completes when nothing more will be done for the interaction.</param>
    public sealed record Receipt(JsonObject? Answer, Task Handled);
}
