using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Starting;

namespace Approvals.Storage.Tests.Journal;

/// <summary>For contracts that decide each command on a fresh read, as an entity does.</summary>
public abstract class CommandContract : JournalContract
{
    protected async Task<JournalEntry> DecideAsync(Guid id, ApprovalCommand command)
    {
        var loaded = await Journal.LoadAsync([id], default);
        var before = loaded.Approvals.GetValueOrDefault(id);
        var result = Decider.Decide(id, before, StartFacts.LoadedWith(before, loaded.Freezes), command, loaded.DatabaseTime);
        return JournalEntryFactory.Create(id, before, [result], createKey: null);
    }

    protected async Task<Approval> RunAsync(Guid id, ApprovalCommand command)
    {
        (await AppendAsync(await DecideAsync(id, command))).ShouldBeTrue();
        return (await LoadAsync(id))!;
    }
}
