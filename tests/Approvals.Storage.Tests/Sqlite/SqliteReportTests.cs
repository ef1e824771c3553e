using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Storage.Sqlite;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Storage.Tests.Sqlite;

public sealed class SqliteReportTests : IAsyncLifetime
{
    private const string Endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n";

    private readonly SqliteFile file = new();
    private SqliteDatabase database = null!;
    private IApprovalReader reader = null!;

    public async Task InitializeAsync()
    {
        var services = await file.ServicesAsync();
        database = services.GetRequiredService<SqliteDatabase>();
        reader = services.GetRequiredService<IApprovalReader>();
    }

    public async Task DisposeAsync() => await file.DisposeAsync();

    [Fact]
    public async Task Lists_are_read_while_statistics_and_exports_wait_for_their_own_connections()
    {
        var slow = new TaskCompletionSource<int>();
        List<Task> waiting = [database.Reports.ReadAsync(_ => slow.Task, default), database.Exports.ReadAsync(_ => slow.Task, default)];
        waiting.Add(reader.StatisticsAsync(new(), default));
        waiting.Add(reader.HistoryAsync(Some.Operator, new HistoryFilter { Limit = 1, IsBulk = true }, default));
        try
        {
            await reader.HistoryAsync(Some.Operator, new HistoryFilter { Limit = 1 }, default).WaitAsync(Eventually.DefaultDeadline);
            waiting.ShouldAllBe(call => !call.IsCompleted);
        }
        finally
        {
            slow.SetResult(0);
            await Task.WhenAll(waiting);
        }
    }

    [Fact]
    public async Task Report_stops_at_its_time_limit_and_a_report_that_waited_as_long_is_refused()
    {
        var time = new FakeTimeProvider();
        var pool = new SqliteReportPool(database.Reports, TimeSpan.FromSeconds(20), time);
        var running = await StartEndlessAsync(pool, default);
        var queued = pool.QueryAsync("SELECT 1", null, row => row.GetInt32(0), default);

        time.Advance(TimeSpan.FromSeconds(20));

        var failure = await Should.ThrowAsync<JournalUnavailableException>(running);
        failure.InnerException.ShouldBeAssignableTo<System.Data.Common.DbException>()!.SqlState.ShouldBe("57014");
        await Should.ThrowAsync<JournalOverloadedException>(queued);
        (await pool.QueryAsync("SELECT 1", null, row => row.GetInt32(0), default)).ShouldBe([1]);
    }

    [Fact]
    public async Task Report_stops_when_its_caller_leaves()
    {
        using var caller = new CancellationTokenSource();
        var running = await StartEndlessAsync(database.Reports, caller.Token);

        await caller.CancelAsync();

        await Should.ThrowAsync<OperationCanceledException>(running.WaitAsync(Eventually.DefaultDeadline));
    }

    private static async Task<Task> StartEndlessAsync(ISqlPool pool, CancellationToken cancellationToken)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var running = pool.ReadAsync(
            connection =>
            {
                started.SetResult();
                return connection.QueryAsync(Endless, null, row => row.GetInt64(0), CancellationToken.None);
            },
            cancellationToken);
        await started.Task;
        return running;
    }
}
