using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.Audit;
using Approvals.Domain.Inbox;
using Approvals.Domain.Notifications;
using Approvals.Domain.Starting;
using Approvals.Domain.Timers;
using Approvals.Domain.Voting;

namespace Approvals.Application.Journal;

/// <summary>Everything that one step of an entity writes. It is written in one transaction or not at all.</summary>
public sealed record JournalEntry
{
    /// <summary>The id of the approval.</summary>
    public required Guid Id { get; init; }

    /// <summary>The version that the approval must still have; 0 for a new approval.</summary>
    public required int ExpectedVersion { get; init; }

    /// <summary>
    /// The hash of the newest journal row that must still be there. The version alone is not enough, because another writer may have made another
    /// state with the same number of events.
    /// </summary>
    public string ExpectedHeadHash => Rows.Count == 0 ? After.HeadHash : Rows[0].PrevHash;

    /// <summary>The state after the events. For a check, the state that the entity has in memory.</summary>
    public required Approval After { get; init; }

    /// <summary>The new rows of the journal. Empty for a check, and if a <see cref="Start"/> or <see cref="Group"/> has no event.</summary>
    public IReadOnlyList<JournalRow> Rows { get; init; } = [];

    /// <summary>The entry is rejected while the database's clock is before this time.</summary>
    public DateTimeOffset? NotBefore { get; init; }

    /// <summary>The entry is rejected when the database's clock is at or past this time.</summary>
    public DateTimeOffset? NotAfter { get; init; }

    /// <summary>The rows of inboxes that are new or different.</summary>
    public InboxChanges Inbox { get; init; } = InboxChanges.None;

    /// <summary>What people have voted or delegated, for their inboxes.</summary>
    public IReadOnlyList<VoteRow> Votes { get; init; } = [];

    /// <summary>All timers of the approval; null if they did not change.</summary>
    public IReadOnlyList<ScheduledTimer>? Timers { get; init; }

    /// <summary>Who has to be notified of the events.</summary>
    public IReadOnlyList<Notification> Notifications { get; init; } = [];

    /// <summary>The idempotency key of a create. The database accepts it only once for each requester.</summary>
    public IdempotencyKey? CreateKey { get; init; }

    /// <summary>The entry, which is a create or has <see cref="Linked"/> entries, is rejected if there is another number of changes of named policies; null: any.</summary>
    public long? PolicyChanges { get; init; }

    /// <summary>The entry is rejected if the freezes have a different counter. Null if it does not depend on them.</summary>
    public long? FreezeChanges { get; init; }

    /// <summary>The entry is rejected if another run has claimed the approval, or if an incomplete restore has expired it.</summary>
    public RunStart? Start { get; init; }

    /// <summary>The concurrency group to store. The entry is rejected unless the stored group has the same revision.</summary>
    public StartGroup? Group { get; init; }

    /// <summary>True if the request becomes ready, stops being ready, or waits for a different hold.</summary>
    public bool ChangesReadiness { get; init; }

    /// <summary>For a create that asks people: the <see cref="CoveredCall"/> of the request. The entry is rejected if an allowance covers it. Null: none can.</summary>
    public string? UncoveredCall { get; init; }

    /// <summary>For a create that asks nobody: the approval that allows it. The entry is rejected if its allowance has ended.</summary>
    public Guid? AllowedBy { get; init; }

    /// <summary>What the approval allows, as the database finds it: one row or none; null if that did not change.</summary>
    public IReadOnlyList<AllowanceRow>? Allowances { get; init; }

    /// <summary>
    /// Entries of other approvals that the database accepts or rejects together with this entry. All of them, including this entry, must append events to
    /// distinct, existing approvals.
    /// </summary>
    public IReadOnlyList<JournalEntry> Linked { get; init; } = [];

    /// <summary>The versions whose payload is set to null.</summary>
    public IReadOnlyList<int> ErasedVersions { get; init; } = [];

    /// <summary>The entry that only confirms that the approval is still in this state.</summary>
    public static JournalEntry CheckOf(Approval approval) => new() { Id = approval.Id, ExpectedVersion = approval.Version, After = approval };

    /// <summary>The entry with what the database has to find unchanged since the request of a create was judged.</summary>
    /// <param name="create">Null: the entry is no create, and nothing was judged.</param>
    public JournalEntry JudgedAs(ApprovalCommand.Create? create) => create is null ? this : this with
    {
        PolicyChanges = create.PolicyChanges,
        UncoveredCall = After is Approval.Pending { Ready: null, Request.NotBefore: null } && !create.AsksPeople
            ? CoveredCall.Of(create.Request)
            : null,
        AllowedBy = (After as Approval.Decided)?.Decision.Allowance ?? After.Ready?.Grounds.Allowance,
    };

    /// <summary>True if the entry writes nothing.</summary>
    public bool IsCheck => Rows.Count == 0 && Start is null && Group is null;

    /// <summary>Why the database rejected the entry, if its clock showed this time.</summary>
    public Rejection RejectionAt(DateTimeOffset databaseTime) =>
        databaseTime < NotBefore || databaseTime >= NotAfter ? Rejection.Time
        : IsCreate && !IsCheck && CreateKey is not null ? Rejection.Key
        : Rejection.Version;

    /// <summary>True if the entry creates the approval.</summary>
    public bool IsCreate => ExpectedVersion == 0;

    /// <summary>
    /// True if the entry decides an approval that existed before. Then all its inbox rows are closed, including those that <see cref="Inbox"/> does
    /// not contain.
    /// </summary>
    public bool Closes => !IsCreate && Rows.Any(row => row.Type == "decided");
}
