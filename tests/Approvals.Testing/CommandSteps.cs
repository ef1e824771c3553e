using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Holds;
using Approvals.Domain.Starting;

namespace Approvals.Testing;

/// <summary>Decides commands and creates the journal entry as an entity does, but without an actor.</summary>
public static class CommandSteps
{
    public static JournalEntry Create(Guid id, DateTimeOffset now, ApprovalCommand? create = null)
    {
        create ??= Some.Create();
        return Entry(id, null, now, create);
    }

    public static JournalEntry Next(Approval before, DateTimeOffset now, params ApprovalCommand[] commands) =>
        Entry(before.Id, before, now, commands);

    /// <summary>An entry without events, which only confirms that the state is still the stored one.</summary>
    public static JournalEntry Check(Approval believed) => new() { Id = believed.Id, ExpectedVersion = believed.Version, After = believed };

    /// <summary>The entry of a result with events, with the same hashes in each run, because golden files and seeded tests depend on them.</summary>
    public static JournalEntry WithFixedSalt(Guid id, Approval? before, DecisionResult result, IdempotencyKey? createKey)
    {
        var entry = JournalEntryFactory.Create(id, before, [result], createKey);
        var rows = HashChain.Seal(before?.HeadHash ?? "", result.Events, () => "salt");
        return entry with { Rows = rows, After = entry.After with { HeadHash = rows[^1].Hash } };
    }

    /// <summary>Other entries do not depend on the freezes, so that they can be appended to any database.</summary>
    private static DecisionResult Decide(Guid id, Approval? state, ApprovalCommand command, DateTimeOffset now) =>
        command is ApprovalCommand.Start or ApprovalCommand.Redeem
            ? Decider.Decide(id, state, StartFacts.LoadedWith(state, FreezeSet.None), command, now, evidence: Presence.IfDue(state, now))
            : Decider.Decide(id, state, command, now, evidence: Presence.IfDue(state, now));

    private static JournalEntry Entry(Guid id, Approval? before, DateTimeOffset now, params ApprovalCommand[] commands)
    {
        var results = new List<DecisionResult>();
        var state = before;
        foreach (var command in commands)
        {
            var result = Decide(id, state, command, now);
            if (result.Refusal is { } refusal)
                throw new InvalidOperationException($"{command.GetType().Name} was refused: {refusal}");
            results.Add(result);
            state = result.After;
        }

        return JournalEntryFactory.Create(id, before, results, before is null ? commands[0].Key : null);
    }
}
