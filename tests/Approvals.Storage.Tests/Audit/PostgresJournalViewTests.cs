using Approvals.Application.Audit;
using Approvals.Storage.Tests.Support;

namespace Approvals.Storage.Tests.Audit;

[Trait("Tier", "CI")]
public sealed class PostgresJournalViewTests : JournalViewContract
{
    protected override string WithoutGuards => "SET session_replication_role = replica; ALTER TABLE approval_audit_log ALTER position DROP IDENTITY IF EXISTS; ";

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.NewAsync();

    [Fact]
    public async Task Row_that_fails_the_query_of_the_view_affects_only_its_approval()
    {
        var (damaged, _) = (await CommentedAsync(), await CommentedAsync());
        await TamperAsync($"UPDATE approval_audit_log SET at = 'infinity' WHERE approval_id = '{damaged.Id}' AND version = 2");
        (await VerifyAsync()).Faults.ShouldBe([Unreadable(damaged, version: 2)]);
    }

    [Fact]
    public async Task Change_of_a_time_that_the_view_rounds_away_is_a_fault()
    {
        var approval = await CommentedAsync();
        await TamperAsync("UPDATE approval_audit_log SET at = at - interval '100 microseconds' WHERE version = 2");
        (await VerifyAsync()).Faults.ShouldBe([new ChainFault(approval.Id, "The record of version 2 belongs to a different entry.")]);
    }

    [Fact]
    public async Task Rows_with_the_same_position_are_all_read()
    {
        await CommentedAsync();
        await CommentedAsync();
        await TamperAsync("UPDATE approval_audit_log SET position = version");
        var result = await VerifyAsync();
        result.Faults.ShouldBeEmpty();
        result.Rows.ShouldBe(4);
    }

    [Fact]
    public async Task Reader_replaces_a_connection_that_the_server_closed()
    {
        await CommentedAsync();
        var positions = new HashSet<long> { 1, 2 };
        (await Reader.ReadAsync(positions, default)).Count.ShouldBe(2);
        await Database.QueryAsync("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()");
        (await Reader.ReadAsync(positions, default)).Count.ShouldBe(2);
    }
}
