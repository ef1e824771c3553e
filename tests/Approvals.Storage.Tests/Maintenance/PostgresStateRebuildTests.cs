using Approvals.Application.Maintenance;
using Approvals.Storage.Tests.Support;
using Npgsql;

namespace Approvals.Storage.Tests.Maintenance;

[Trait("Tier", "CI")]
public sealed class PostgresStateRebuildTests : StateRebuildContract
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Locked_request_is_repaired_after_its_transaction_has_ended(bool isUpgrade)
    {
        var approval = await VotedAsync();
        await RewriteAsOlderVersionAsync(approval);
        if (isUpgrade)
            await UpgradeAfterAsync("SELECT 1");
        await using var connection = new NpgsqlConnection(Database.Options().ConnectionString);
        await connection.OpenAsync();
        await using (await connection.BeginTransactionAsync())
        {
            await using var locking = new NpgsqlCommand("SELECT FROM approval_requests FOR NO KEY UPDATE", connection);
            await locking.ExecuteNonQueryAsync();

            (await Rebuild.AdvanceUntilStoppedAsync()).ShouldBe(RebuildStep.Busy);
            ShouldBeSame(await LoadAsync(approval.Id), approval);
        }

        await Services.FinishRebuildsAsync();

        (await StoredStateAsync(approval)).ShouldContain("Checked");
    }

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.NewAsync();

    protected override Task TamperAsync(string sql) => Database.QueryAsync($"ALTER TABLE approval_audit_log DISABLE TRIGGER USER; {sql}");
}
