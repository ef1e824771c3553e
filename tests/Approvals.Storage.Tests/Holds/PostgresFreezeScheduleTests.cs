using Approvals.Application.Holds;
using Approvals.Application.Journal;
using Approvals.Storage.Tests.Support;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Holds;

public sealed class PostgresFreezeScheduleTests : FreezeScheduleContract
{
    [Fact]
    public async Task Two_nodes_write_each_occurrence_once()
    {
        await AddAsync();
        var expected = (await OpenAsync()).Select(freeze => freeze.Id).ToList();
        await Database.QueryAsync("DELETE FROM freezes");
        await using var other = await Database.OpenAsync();
        IFreezeScheduleStore[] nodes = [Schedules, other.GetRequiredService<IFreezeScheduleStore>()];

        await Task.WhenAll(nodes.Concat(nodes).Select(node => node.WriteOccurrencesAsync(default)));

        (await OpenAsync()).Select(freeze => freeze.Id).ShouldBe(expected);
        (await LoggedAsync("freeze.started")).ShouldBe(2 * expected.Count, "once at the creation, and once after the deletion");
    }

    /// <summary>A node that starts during an outage can run timers before its startup has finished.</summary>
    [Theory]
    [InlineData("journal")]
    [InlineData("cache")]
    public async Task First_read_of_a_node_includes_the_occurrence_that_was_missing(string reader)
    {
        await AddAsync();
        await Database.QueryAsync("DELETE FROM freezes");
        await using var node = new ServiceCollection()
            .AddStorage(Database.Options()).AddSingleton<OccurrenceWriter>().BuildServiceProvider();

        var freezes = reader == "journal"
            ? (await node.GetRequiredService<IJournal>().LoadAsync([], default)).Freezes
            : await node.GetRequiredService<FreezeCache>().ReadAsync(default);

        freezes.ActiveAt(await NowAsync()).ShouldHaveSingleItem();
    }

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
