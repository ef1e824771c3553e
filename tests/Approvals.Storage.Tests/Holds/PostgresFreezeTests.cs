using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Npgsql;

namespace Approvals.Storage.Tests.Holds;

public sealed class PostgresFreezeTests : FreezeContract
{
    [Theory]
    [InlineData("vote")]
    [InlineData("create")]
    [InlineData("start")]
    public async Task Write_that_began_before_a_freeze_was_committed_waits_for_it_and_is_rejected(string kind)
    {
        var vote = await DecideAsync(await AskAsync(), Some.Approve(Some.Ann));
        var create = await DecideAsync(Guid.CreateVersion7(), Some.Create()) with { FreezeChanges = 0 };
        var start = await DecideAsync(await VotedAsync(), StartOf("job"));
        Task starting;
        Task<bool> writing;
        await using (await HoldAsync("SELECT pg_advisory_xact_lock('admin_log'::regclass::oid::bigint)"))
        {
            starting = Store.FreezeAllAsync();
            await WaitForBlockedAsync(1);
            writing = kind switch
            {
                "vote" => AppendAsync(vote),
                "create" => AppendAsync(create),
                _ => AppendAsync(start),
            };
            await WaitForBlockedAsync(2);
        }

        await starting;
        (await writing).ShouldBeFalse();
    }

    [Fact]
    public async Task Freeze_is_not_acknowledged_while_an_approval_is_being_committed()
    {
        var vote = await DecideAsync(await AskAsync(), Some.Approve(Some.Ann));
        Task starting;
        Task<bool> voting;
        await using (await HoldAsync("SELECT FROM approval_requests FOR UPDATE"))
        {
            voting = AppendAsync(vote);
            await WaitForBlockedAsync(1);
            starting = Store.FreezeAllAsync();
            await WaitForBlockedAsync(2);
        }

        await starting;
        ShouldBeSame(await LoadAsync(vote.Id), vote.After);
        (await voting).ShouldBeTrue();
    }

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();

    private async Task<NpgsqlConnection> HoldAsync(string sql)
    {
        var connection = new NpgsqlConnection(((PostgresDatabaseOf)Database).ConnectionString + ";Pooling=false");
        await connection.OpenAsync();
        await connection.ExecuteAsync("BEGIN; " + sql, null, default);
        return connection;
    }

    private Task WaitForBlockedAsync(int sessions)
    {
        const string Sql = "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'";
        return Eventually.Async(async () => (await Database.QueryAsync(Sql)).Count == sessions);
    }
}
