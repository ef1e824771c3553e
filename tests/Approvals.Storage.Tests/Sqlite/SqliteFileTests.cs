using Approvals.Application.Journal;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Storage.Backups;
using Approvals.Storage.Notifications;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Storage.Tests.Sqlite;

[Trait("Tier", "CI")]
public sealed class SqliteFileTests
{
    [Fact]
    public async Task Sqlite_file_is_upgraded_only_after_its_server_has_stopped()
    {
        await using var file = new SqliteFile();
        await using (await file.OpenAsync())
        {
            await file.UseSchemaAsync(52);
            var before = await file.AllValuesAsync();
            var time = new FakeTimeProvider();
            await using var newer = file.Compose(time);

            var preparing = time.AdvanceUntilAsync(newer.GetRequiredService<ISchema>().PrepareAsync(default));

            (await Should.ThrowAsync<SchemaException>(preparing)).Message.ShouldContain("Stop that process first");
            (await file.AllValuesAsync()).ShouldBe(before);
        }

        await using var upgraded = await file.OpenAsync();
        (await upgraded.GetRequiredService<ISchema>().CompareAsync(default)).IsNone.ShouldBeTrue();
    }

    [Fact]
    public async Task Sqlite_file_that_is_in_use_is_refused_in_one_line()
    {
        await using var file = new SqliteFile();
        await using (await file.OpenAsync())
        {
            var time = new FakeTimeProvider();
            await using var second = file.Compose(time);
            var refused = await Should.ThrowAsync<SchemaException>(time.AdvanceUntilAsync(second.GetRequiredService<ISchema>().PrepareAsync(default)));
            refused.Message.ShouldContain("only one server");
            refused.Message.ShouldNotContain("\n");
        }

        await using var reopened = await file.OpenAsync();
        (await reopened.GetRequiredService<IJournal>().LoadAsync([], default)).Approvals.ShouldBeEmpty();
    }

    [Fact]
    public async Task Committed_entry_is_there_after_the_file_is_opened_again()
    {
        await using var file = new SqliteFile();
        var create = CommandSteps.Create(Guid.CreateVersion7(), TimeProvider.System.GetUtcNow());
        await using (var first = await file.OpenAsync())
            (await first.GetRequiredService<IJournal>().AppendAsync(create, default)).Accepted.ShouldBeTrue();
        await using var second = await file.OpenAsync();
        (await second.GetRequiredService<IJournal>().LoadAsync([create.Id], default)).Approvals.Keys.ShouldContain(create.Id);
    }

    [Fact]
    public async Task Only_the_owner_may_read_a_database_and_its_backup()
    {
        if (OperatingSystem.IsWindows())
            return;
        await using var file = new SqliteFile();
        await using var services = await file.OpenAsync();
        SqliteBackup.Write(file.Options(), file.Path + ".copy", BackupObserver.None, default);
        foreach (var path in new[] { file.Path, file.Path + "-wal", file.Path + ".copy" })
            File.GetUnixFileMode(path).ShouldBe(UnixFileMode.UserRead | UnixFileMode.UserWrite, path);
    }

    [Fact]
    public async Task Sqlite_uses_a_write_ahead_log_and_full_sync()
    {
        await using var file = new SqliteFile();
        await using var services = await file.OpenAsync();
        var writer = services.GetRequiredService<Storage.Sqlite.SqliteDatabase>().Writer;
        (await writer.RunAsync(session => session.Scalar("PRAGMA journal_mode"))).ShouldBe("wal");
        (await writer.RunAsync(session => session.Scalar("PRAGMA synchronous"))).ShouldBe(2L);
    }

    [Fact]
    public async Task Bundled_Sqlite_does_not_have_the_WAL_reset_bug()
    {
        await using var file = new SqliteFile();
        await using var services = await file.OpenAsync();
        var writer = services.GetRequiredService<Storage.Sqlite.SqliteDatabase>().Writer;

        var version = (await writer.RunAsync(session => session.Scalar("SELECT sqlite_version()"))).ShouldBeOfType<string>();

        (Version.Parse(version) >= new Version(3, 53)).ShouldBeTrue(version);
    }

    [Fact]
    public async Task Newest_notifications_are_read_along_the_index_of_their_recipients()
    {
        await using var file = new SqliteFile();
        await using var services = await file.OpenAsync();
        var database = services.GetRequiredService<Storage.Sqlite.SqliteDatabase>();
        var plan = string.Join('\n', await database.Lists.QueryAsync(
            "EXPLAIN QUERY PLAN " + new NotificationStore(database).ListSql(unreadOnly: true, isFirstPage: true),
            new { names = new[] { "user:ann", "group:all" }, self = "user:ann", limit = 50 }, row => row.GetString(3), default));
        plan.ShouldContain("approval_notifications_inbox (recipient=?)");
        plan.ShouldNotContain("SCAN n", Case.Sensitive, plan);
    }

    [Fact]
    public async Task States_are_read_and_written_while_all_threads_for_lists_are_busy()
    {
        await using var file = new SqliteFile();
        await using var services = await file.OpenAsync();
        var journal = services.GetRequiredService<IJournal>();
        var create = CommandSteps.Create(Guid.CreateVersion7(), TimeProvider.System.GetUtcNow());
        var slow = new TaskCompletionSource<int>();
        var lists = Enumerable.Range(0, 20).Select(_ => services.GetRequiredService<Storage.Sqlite.SqliteDatabase>().Lists.ReadAsync(_ => slow.Task, default)).ToList();
        try
        {
            (await journal.AppendAsync(create, default).WaitAsync(Eventually.DefaultDeadline)).Accepted.ShouldBeTrue();
            (await journal.LoadAsync([create.Id], default).WaitAsync(Eventually.DefaultDeadline)).Approvals.Keys.ShouldContain(create.Id);
            await services.GetRequiredService<IApprovalReader>().PingAsync(default).WaitAsync(Eventually.DefaultDeadline);
        }
        finally
        {
            slow.SetResult(0);
            await Task.WhenAll(lists);
        }
    }

    [Fact]
    public async Task Sqlite_uses_the_clock_of_the_process()
    {
        var time = new FakeTimeProvider(new DateTimeOffset(2030, 1, 1, 12, 0, 0, TimeSpan.Zero));
        await using var file = new SqliteFile();
        await using var services = await file.OpenAsync(time);
        var journal = services.GetRequiredService<IJournal>();
        var create = CommandSteps.Create(Guid.CreateVersion7(), time.GetUtcNow());
        (await journal.AppendAsync(create, default)).DatabaseTime.ShouldBe(time.GetUtcNow());
        time.Advance(TimeSpan.FromMinutes(61));
        var late = CommandSteps.Next(create.After, create.After.CreatedAt, Some.Approve(Some.Ann));
        (await journal.AppendAsync(late, default)).Accepted.ShouldBeFalse();
        var due = await services.GetRequiredService<IDueTimerSource>().DueAsync(DueTimers.Everywhere(TimeSpan.FromMinutes(1)), default);
        due.Timers.ShouldHaveSingleItem().Id.ShouldBe(create.Id);
    }
}
