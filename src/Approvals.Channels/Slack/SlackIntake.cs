using System.Text.Json.Nodes;
using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Domain.Participants;

namespace Approvals.Channels.Slack;

/// <summary>Checks and queues the interactions that arrive at the request URL or through Socket Mode.</summary>
public sealed class SlackIntake(
    SlackOptions options, SlackInteractionQueue queue, IApprovalReader approvals, TimeProvider time, TimeLimits? timeLimits = null,
    SlackInteractionHandler? handler = null)
{
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(2);

    /// <returns>Null if the queue is full.</returns>
    /// <exception cref="System.Text.Json.JsonException">The text is not a payload.</exception>
    /// <exception cref="InvalidOperationException">A part of the payload has the wrong type.</exception>
    public async Task<Receipt?> AcceptAsync(string payload)
    {
        if (SlackInteraction.Parse(payload) is not { } interaction || !options.TakesDecisions)
            return new Receipt(null, Task.CompletedTask);
        if (interaction is SlackInteraction.ViewSubmission submission && await AnswerAsync(submission) is { } answer)
            return new Receipt(answer, Task.CompletedTask);
        return queue.TryEnqueue(interaction, out var handled) ? new Receipt(null, handled) : null;
    }

    /// <summary>Only the response to a submission can keep its dialog open, and Slack waits 3 seconds for it.</summary>
    /// <returns>Errors or a newer dialog; null to close the dialog.</returns>
    private async Task<JsonObject?> AnswerAsync(SlackInteraction.ViewSubmission submission)
    {
        if (submission.Verdict == Verdict.Reject)
            return submission.ErrorAnswer(request: null);
        using var timeout = new CancellationTokenSource((timeLimits ?? TimeLimits.Standard).Scale(ReadTimeout), time);
        try
        {
            var approval = await approvals.FindAsync(submission.Question.Approval, timeout.Token);
            if (submission.ErrorAnswer(approval?.Request) is { } errors)
                return errors;
            if (approval is null || handler is null)
                return null;
            var view = await handler.FindNewerDialogAsync(submission, approval, timeout.Token);
            return view is null ? null : new JsonObject { ["response_action"] = "update", ["view"] = view };
        }
        catch (Exception failure) when (failure is OperationCanceledException or JournalException or SlackException or HttpRequestException)
        {
            // The queued vote repeats every check.
            return submission.ErrorAnswer(request: null);
        }
    }

    /// <param name="Answer">What Slack must get in the response, such as the errors in a dialog.</param>
    /// <param name="Handled">Completes when nothing more will be done for the interaction.</param>
    public sealed record Receipt(JsonObject? Answer, Task Handled);
}
