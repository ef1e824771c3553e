using System.Security.Cryptography;
using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.Audit;
using Approvals.Domain.Inbox;
using Approvals.Domain.Notifications;
using Approvals.Domain.Starting;
using Approvals.Domain.Timers;
using Approvals.Domain.Voting;

namespace Approvals.Application.Journal;

/// <summary>Makes one entry of everything that an entity decided in one step.</summary>
public static class JournalEntryFactory
{
    /// <summary>Makes the entry, including the hashes of its rows.</summary>
    /// <param name="before">The state from which the decisions started; null for a new approval.</param>
    /// <param name="results">The results of the commands, in the order in which they were decided; at least one.</param>
    /// <param name="createKey">The idempotency key, if the first command is a create that has one.</param>
    /// <param name="validUntil">From this time on the commands must not have an effect; null if there is no such time.</param>
    public static JournalEntry Create(Guid id, Approval? before, IReadOnlyList<DecisionResult> results, IdempotencyKey? createKey, DateTimeOffset? validUntil = null)
    {
        var events = results is [var only] ? only.Events : [.. results.SelectMany(result => result.Events)];
        var rows = HashChain.Seal(before?.HeadHash ?? "", events, Salt);
        var after = results[^1].After!;
        if (rows.Count > 0)
            after = after with { HeadHash = rows[^1].Hash };
        var timers = ScheduledTimer.Of(after);
        var allowances = AllowanceRow.Of(after);
        return new JournalEntry
        {
            Id = id,
            ExpectedVersion = before?.Version ?? 0,
            After = after,
            Rows = rows,
            NotBefore = results.Max(result => result.NotBefore),
            NotAfter = Earlier(results.Min(result => result.NotAfter), validUntil),
            FreezeChanges = FreezeChangesOf(results),
            Start = StartOf(results),
            Group = GroupOf(results),
            ChangesReadiness = before?.Ready != after.Ready,
            Inbox = rows.Count == 0 ? InboxChanges.None : InboxRow.Changes(before, after),
            Votes = VoteRow.Of(events),
            Timers = timers.SequenceEqual(ScheduledTimer.Of(before)) ? null : timers,
            Allowances = allowances.SequenceEqual(AllowanceRow.Of(before)) ? null : allowances,
            Notifications = NotificationRules.ForCommit(before, events, after),
            CreateKey = createKey,
            ErasedVersions = [.. events.Select(recorded => recorded.Event).OfType<ApprovalEvent.Erased>().SelectMany(erased => erased.Versions)],
        };
    }

    private static long? FreezeChangesOf(IReadOnlyList<DecisionResult> results) =>
        results is [var only] ? only.FreezeChanges : results.Min(result => result.FreezeChanges);

    /// <summary>Any later start in the same commit is a repeat by the same run.</summary>
    private static RunStart? StartOf(IReadOnlyList<DecisionResult> results) =>
        results is [var only] ? only.Start : results.Select(result => result.Start).FirstOrDefault(start => start is not null);

    /// <summary>Each command continues with the group that the previous one left.</summary>
    private static StartGroup? GroupOf(IReadOnlyList<DecisionResult> results) =>
        results is [var only] ? only.Group : results.Select(result => result.Group).LastOrDefault(group => group is not null);

    private static DateTimeOffset? Earlier(DateTimeOffset? one, DateTimeOffset? other) => one is null || other < one ? other : one;

    private static string Salt() => Convert.ToBase64String(RandomNumberGenerator.GetBytes(16));
}
