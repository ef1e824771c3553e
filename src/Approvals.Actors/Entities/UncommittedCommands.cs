using Akka.Actor;
using Approvals.Actors.Messages;
using Approvals.Application.Journal;
using Approvals.Domain;
using Microsoft.Extensions.Logging;

namespace Approvals.Actors.Entities;

/// <summary>Answers or resends the commands of a commit that failed or was rejected.</summary>
internal static class UncommittedCommands
{
    /// <summary>A failed check wrote nothing. The outcome of a failed write is unknown, unless the journal did not send it.</summary>
    /// <param name="waiting">The commands that were queued behind the commit.</param>
    public static void Fail(EntityCommit commit, List<PendingCommand> waiting, Exception failure)
    {
        var notDone = failure is JournalOverloadedException ? CommandFailure.Overloaded : CommandFailure.NotDone;
        var isUnknown = !commit.Entry.IsCheck && failure is not JournalOverloadedException;
        var cannotWrite = failure is JournalUnavailableException { CannotWrite: true };
        commit.FailAll(isUnknown ? CommandFailure.OutcomeUnknown : notDone, failure.Message, cannotWrite);
        Fail(waiting, notDone, failure.Message, cannotWrite);
    }

    public static void Fail(List<PendingCommand> requests, CommandFailure failure, string detail, bool cannotWrite = false)
    {
        foreach (var request in requests)
            request.Fail(failure, detail, cannotWrite);
    }

    /// <summary>Resends the commands of a rejected commit, or answers those that the entity must not decide again.</summary>
    /// <param name="earlier">The number of consecutive rejections before this one.</param>
    /// <returns>The exception with which the entity must restart.</returns>
    public static WriteRejectedException Retry(
        Guid id, EntityCommit commit, WriteRejectedException rejection, int earlier, EntityServices services, IActorRef entity)
    {
        services.Meters.RecordConflict(commit);
        services.Log.LogDebug(
            "The journal rejected a write to approval {ApprovalId} at version {Version}: {Reason}",
            id,
            commit.Entry.ExpectedVersion,
            rejection.Reason);
        var again = rejection.After(earlier);
        if (again.InARow >= services.Options.MaxRejections)
        {
            var detail = $"The approval changed {again.InARow} times while the command was being processed. Try again.";
            commit.FailAll(CommandFailure.NotDone, detail);
            return rejection;
        }

        var create = commit.Requests[0];
        switch (rejection.Reason)
        {
            case Rejection.Key:
                // If no other approval has the key, this create was already committed or its ID is taken. The state row shows which.
                _ = commit.AnswerFromHolderAsync(create, () => create.SendAgain(entity));
                SendAgain(commit.Requests.Skip(1), entity);
                break;
            case Rejection.Judgement:
                // Only the sender can judge the request again.
                create.Reply(id, null, Refusal.StaleCreate, changed: false);
                SendAgain(commit.Requests.Skip(1), entity);
                break;
            default:
                SendAgain(commit.Requests, entity);
                break;
        }

        return again;
    }

    /// <summary>
    /// Resends the commands with their original senders, so that the entity's next incarnation decides them after its recovery. Timers are
    /// not resent, because the recovery sets them again from the state.
    /// </summary>
    public static void SendAgain(IEnumerable<PendingCommand> requests, IActorRef entity)
    {
        foreach (var request in requests)
            request.SendAgain(entity);
    }
}
