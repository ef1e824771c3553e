using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Journal;

/// <summary>The base of tests with a database, most of which run on both SQLite and PostgreSQL. No test sees rows of another.</summary>
public abstract class JournalContract : IAsyncLifetime
{
    internal Database Database { get; private set; } = null!;

    protected ServiceProvider Services { get; private set; } = null!;

    protected IJournal Journal => Services.GetRequiredService<IJournal>();

    public async Task InitializeAsync()
    {
        Database = await NewDatabaseAsync();
        Services = await Database.ServicesAsync();
    }

    public async Task DisposeAsync() => await Database.DisposeAsync();

    protected abstract Task<Database> NewDatabaseAsync();

    /// <summary>The current time of the database.</summary>
    protected async Task<DateTimeOffset> NowAsync() => (await Journal.LoadAsync([], default)).DatabaseTime;

    protected async Task<Approval> CreatedAsync(JournalEntry? entry = null)
    {
        entry ??= CommandSteps.Create(Guid.CreateVersion7(), await NowAsync());
        (await Journal.AppendAsync(entry, default)).Accepted.ShouldBeTrue();
        return entry.After;
    }

    protected async Task<bool> AppendAsync(JournalEntry entry) => (await Journal.AppendAsync(entry, default)).Accepted;

    /// <summary>At most 100 at a time, so that the queue of the journal is never full.</summary>
    protected Task AppendAllAsync(IEnumerable<JournalEntry> entries) =>
        Parallel.ForEachAsync(entries, new ParallelOptions { MaxDegreeOfParallelism = 100 }, async (entry, _) => (await AppendAsync(entry)).ShouldBeTrue());

    protected async Task<Approval?> LoadAsync(Guid id) =>
        (await Journal.LoadAsync([id], default)).Approvals.GetValueOrDefault(id);

    protected static void ShouldBeSame(Approval? actual, Approval expected) => Text(actual!).ShouldBe(Text(expected));

    private static string Text(Approval approval) =>
        System.Text.Json.JsonSerializer.Serialize(ApprovalSnapshot.Of(approval), DomainJson.Compact.ApprovalSnapshot)
        + System.Text.Json.JsonSerializer.Serialize(approval.Request, DomainJson.Compact.ApprovalRequest);
}
