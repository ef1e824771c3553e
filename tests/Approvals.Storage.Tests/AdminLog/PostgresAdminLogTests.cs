using Approvals.Application.AdminLog;
using Approvals.Storage.AdminLog;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.AdminLog;

[Trait("Tier", "CI")]
public sealed class PostgresAdminLogTests : AdminLogContract
{
    [Fact]
    [Trait("Tier", "Release")]
    public async Task A_node_that_hangs_while_it_holds_the_lock_loses_it()
    {
        var database = Services.GetRequiredService<SqlDatabase>();
        var writer = new AdminLogWriter(database.Dialect);
        var locked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var resumed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var hung = database.Requests.TransactionAsync(
            async connection =>
            {
                // The writer derives its limit from this setting, which tests raise to 100 seconds.
                if (!locked.Task.IsCompleted)
                    await connection.ExecuteAsync("SET LOCAL lock_timeout = '200ms'", null, CancellationToken.None);
                var (head, _) = await writer.LockAsync(connection, default);
                locked.TrySetResult();
                await resumed.Task;
                return head.Position;
            },
            default);
        await locked.Task;

        // This pool waits for a lock without a time limit.
        await database.Unlimited.TransactionAsync(
            async connection =>
            {
                await writer.WriteAsync(connection, LoggedWrites.Call, [new AdminChange("node.drained", "node:a", null, null)], default);
                return true;
            },
            default);

        resumed.SetResult();
        (await hung).ShouldBe(1, "the transaction runs again in a new session, and sees the other entry");
    }

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.EmptyAsync();
}
