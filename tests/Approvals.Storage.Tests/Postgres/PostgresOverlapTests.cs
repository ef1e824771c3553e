using Approvals.Application.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace Approvals.Storage.Tests.Postgres;

[Trait("Tier", "CI")]
public sealed class PostgresOverlapTests(ITestOutputHelper output)
{
    private const int RoundsPerApproval = 20;

    [Fact]
    public async Task Two_nodes_with_overlapping_batches_never_deadlock()
    {
        await using var database = await PostgresDatabaseOf.NewAsync();
        // So that the server finds a deadlock quickly.
        await database.QueryAsync("DO $$ BEGIN EXECUTE format('ALTER DATABASE %I SET deadlock_timeout = 100', current_database()); END $$");
        await using var first = await database.OpenAsync();
        await using var second = await database.OpenAsync();
        IJournal[] nodes = [first.GetRequiredService<IJournal>(), second.GetRequiredService<IJournal>()];
        var rounds = Rounds.Of(RoundsPerApproval);
        var accepted = 0;
        List<Guid> ids = [];
        for (var round = 0; round < rounds; round++)
        {
            // New approvals are created after some rounds, because in a long run the growing number of comments would take most of the time.
            if (round % RoundsPerApproval == 0)
                ids = await CreateAsync(nodes[0]);
            var loaded = await nodes[0].LoadAsync(ids, default);
            var key = "round-" + round;
            List<JournalEntry> entries =
            [
                .. ids.Select(id => CommandSteps.Next(loaded.Approvals[id], loaded.DatabaseTime, Some.Comment(Some.Ann, key))),
                .. Enumerable.Range(0, 20).Select(i => CommandSteps.Create(Guid.CreateVersion7(), loaded.DatabaseTime, Some.Create(key: $"{key}-{i}"))),
            ];
            // Both nodes get the same ids and keys, in opposite order.
            var again = entries.Select(entry => entry.IsCreate
                ? CommandSteps.Create(Guid.CreateVersion7(), loaded.DatabaseTime, Some.Create(key: entry.CreateKey!.Text))
                : entry).Reverse();
            var outcomes = await Task.WhenAll(
                entries.Select(entry => IsAcceptedAsync(nodes[0], entry)).Concat(again.Select(entry => IsAcceptedAsync(nodes[1], entry))));
            // Exactly one entry of each pair is accepted, and none is aborted.
            outcomes.Count(isAccepted => isAccepted).ShouldBe(entries.Count);
            accepted += entries.Count;
        }

        output.WriteLine($"{rounds} rounds, {accepted} entries accepted, as many refused");
        (await database.QueryAsync("SELECT deadlocks FROM pg_stat_database WHERE datname = current_database()"))[0][0].ShouldBe(0L);
    }

    private static async Task<bool> IsAcceptedAsync(IJournal node, JournalEntry entry) => (await node.AppendAsync(entry, default)).Accepted;

    private static async Task<List<Guid>> CreateAsync(IJournal node)
    {
        var now = (await node.LoadAsync([], default)).DatabaseTime;
        var created = Enumerable.Range(0, 60).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now)).ToList();
        await Task.WhenAll(created.Select(entry => node.AppendAsync(entry, default)));
        return created.ConvertAll(entry => entry.Id);
    }
}
