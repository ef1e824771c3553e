using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Testing;

namespace Approvals.Storage.Tests.Reading;

/// <summary>
/// Runs commands on one approval as its entity does: decide, seal the events, evolve the state. Keeps the journal entry of each step.
/// </summary>
internal sealed class ApprovalSteps(Guid id)
{
    private readonly List<JournalEntry> entries = [];
    private readonly List<JournalRow> rows = [];

    public Approval? Now { get; private set; }

    public IReadOnlyList<JournalEntry> Entries => entries;

    public IReadOnlyList<JournalRow> Rows => rows;

    /// <summary>Adds an entry if the command has an effect. The entry has no time bounds, because its time is in the past, and notifies nobody.</summary>
    public ApprovalSteps Then(ApprovalCommand command, DateTimeOffset at)
    {
        var result = Decider.Decide(id, Now, command, at, evidence: Presence.IfDue(Now, at));
        if (result.Events.Count == 0)
            return this;
        var entry = CommandSteps.WithFixedSalt(id, Now, result, null) with { NotBefore = null, NotAfter = null, Notifications = [] };
        entries.Add(entry);
        rows.AddRange(entry.Rows);
        Now = entry.After;
        return this;
    }
}
