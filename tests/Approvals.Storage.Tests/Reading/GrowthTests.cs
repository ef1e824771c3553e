using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage.Reading;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Storage.Tests.Reading;

/// <summary>Ten times as many automatic approvals cost a list at most twice the work. <c>bench/growth.py</c> uses larger sizes.</summary>
[Trait("Tier", "Release")]
public sealed class GrowthTests(ITestOutputHelper output)
{
    private const int Limit = 20;

    private static readonly HistoryFilter All = new() { Limit = Limit };
    private static readonly PendingFilter Pending = new() { Limit = Limit, Sort = PendingSort.Deadline };
    private static readonly DateTimeOffset Middle = GrowingHistory.At(GrowingHistory.Seconds / 2);

    private static readonly Dictionary<string, Caller> Readers = new(StringComparer.Ordinal)
    {
        ["developer"] = new(Principal.User("dev"), [Principal.Group("developers")], Roles.Approver | Roles.Requester),
        ["operator"] = new(Principal.User("ops"), [], Roles.Operator),
        ["requester"] = new(Principal.User("sam"), [], Roles.Requester),
    };

    private static readonly Dictionary<string, HistoryFilter> Histories = new(StringComparer.Ordinal)
    {
        ["everything"] = All,
        ["people"] = All with { IsAutomatic = false },
        ["people, oldest first"] = All with { IsAutomatic = false, Sort = HistorySort.Oldest },
        ["automatic"] = All with { IsAutomatic = true },
        ["own"] = All with { IsOwn = true },
        ["votes"] = All with { Cause = Cause.Votes },
        ["timeout"] = All with { Cause = Cause.Timeout },
        ["rejected"] = All with { Status = ApprovalStatus.Rejected },
        ["cancelled"] = All with { EffectiveStatus = EffectiveStatus.Cancelled },
        ["expired"] = All with { EffectiveStatus = EffectiveStatus.Expired },
        ["revoked"] = All with { EffectiveStatus = EffectiveStatus.Revoked },
        ["critical"] = All with { Priority = Priority.Critical },
        ["workflow"] = All with { WorkflowId = "deploy" },
        ["large workflow"] = All with { WorkflowId = "session" },
        ["policy"] = All with { Policy = "deploy" },
        ["policy and people"] = All with { Policy = "agent", IsAutomatic = false },
        ["service"] = All with { Service = "shop" },
        ["large service"] = All with { Service = "bot", Environment = "staging" },
        ["environment"] = All with { Environment = "production" },
        ["service in another environment"] = All with { Service = "bot", Environment = "production" },
        ["failed"] = All with { Result = ResultFilter.Failed },
        ["failed in a large service"] = All with { Service = "bot", Result = ResultFilter.Failed },
        ["succeeded"] = All with { Result = ResultFilter.Succeeded },
        ["no result"] = All with { Result = ResultFilter.None },
        ["requester"] = All with { Requester = Principal.Service("ci") },
        ["initiator"] = All with { Initiator = Principal.User("ida") },
        ["approver"] = All with { Approver = Principal.User("ann") },
        ["tag"] = All with { Tag = "team:core" },
        ["period"] = All with { To = Middle },
        ["creation"] = All with { CreatedTo = Middle },
        ["rare word"] = All with { Words = ["zeb"] },
        ["surname"] = All with { Words = ["ruiz"] },
        ["surname and word"] = All with { Words = ["ruiz", "deploy"] },
        ["unknown word"] = All with { Words = ["unicorn"] },
        ["common word"] = All with { Words = ["git"] },
    };

    private static readonly Dictionary<string, PendingFilter> Inboxes = new(StringComparer.Ordinal)
    {
        ["inbox"] = Pending with { Mine = true },
        ["pending"] = Pending,
        ["pending, large workflow"] = Pending with { WorkflowId = "session" },
        ["pending, large service"] = Pending with { Service = "bot" },
        ["pending, large environment"] = Pending with { Environment = "staging" },
        ["pending, common word"] = Pending with { Words = ["git"] },
    };

    [Fact]
    public async Task Lists_do_not_scan_the_history_on_sqlite()
    {
        await using var database = await SqliteFile.WithSchemaAsync();
        await CheckAsync(database);
    }

    /// <summary>
    /// Has its own server. Other tests' transactions and schema changes affect what a vacuum removes and what a session has cached,
    /// and so the number of buffers that it reads.
    /// </summary>
    [Fact]
    public async Task Lists_do_not_scan_the_history_on_postgres()
    {
        await using var server = await PostgresServer.StartNewAsync("autovacuum = off");
        var connectionString = await server.CreateDatabaseAsync();
        await using (var migrating = new PostgresDatabaseOf(connectionString))
            await migrating.ServicesAsync();
        await using var database = new PostgresDatabaseOf(connectionString);
        await CheckAsync(database);
    }

    private async Task CheckAsync(Database database)
    {
        await using var history = new GrowingHistory(database);
        await history.BeginAsync();
        var small = await MeasureAsync(history);

        await history.GrowAsync();

        var large = await MeasureAsync(history);
        var lines = small.Keys.ToDictionary(name => name, name => $"{name}: {small[name]} to {large[name]}", StringComparer.Ordinal);
        output.WriteLine(string.Join('\n', lines.Values));
        small.Keys.Where(name => large[name] > 2 * small[name]).Select(name => lines[name]).ShouldBeEmpty();
    }

    private static async Task<Dictionary<string, long>> MeasureAsync(GrowingHistory history)
    {
        var work = new Dictionary<string, long>(StringComparer.Ordinal);
        foreach (var (role, reader) in Readers)
        {
            foreach (var (name, filter) in Histories)
            {
                var page = new ListPage(Limit);
                var search = new ListSearch(history.Connection, reader, page, CancellationToken.None);
                work[$"{role}, {name}"] = await history.CountWorkAsync(() => search.HistoryAsync(filter));
                IdsOf(page).ShouldBe(await ScanAsync(history, reader, filter), $"{role}, {name}");
            }

            foreach (var (name, filter) in Inboxes)
            {
                var search = new ListSearch(history.Connection, reader, new ListPage(Limit), CancellationToken.None);
                work[$"{role}, {name}"] = await history.CountWorkAsync(() => search.PendingAsync(filter));
            }
        }

        return work;
    }

    /// <summary>The page as one statement finds it, without the choice of an index.</summary>
    private static async Task<List<Guid>> ScanAsync(GrowingHistory history, Caller reader, HistoryFilter filter)
    {
        var dialect = new ListDialect(history.Connection);
        var named = await NamedRequesters.FindAsync(history.Connection, dialect.Sql, filter.Words, CancellationToken.None);
        var (sql, parameters) = ApprovalLists.History(dialect, reader, filter, named).Keys(Limit);
        return [.. await history.Connection.QueryAsync(sql, parameters, row => row.GetGuid(0), CancellationToken.None)];
    }

    /// <summary>The rows have no state, so the page lists them as unreadable.</summary>
    private static List<Guid> IdsOf(ListPage page) => [.. page.ToList().Unreadable.Select(approval => approval.Id)];
}
