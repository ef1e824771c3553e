using Approvals.Application.Journal;
using Approvals.Application.Maintenance;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Storage.Maintenance;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Maintenance;

public abstract class SearchRebuildContract : JournalContract
{
    protected IRebuild Rebuild => Services.GetServices<IRebuild>().OfType<SearchRebuild>().Single();

    /// <summary>SQL that removes the word <c>zebra</c> from the index.</summary>
    protected abstract string ForgetWordSql { get; }

    private IRebuildStatus Status => Services.GetRequiredService<IRebuildStatus>();

    [Fact]
    public async Task Startup_leaves_the_rebuild_to_the_job_which_resumes_at_the_stored_position()
    {
        const int Total = SearchBatch.MaxApprovals + 1;
        (await Status.PendingAsync(default)).ShouldBeEmpty();
        await CreateWithOldWordsAsync(Total);
        await Services.GetRequiredService<ISchema>().PrepareAsync(default);
        (await SearchAsync()).ShouldBe((0, true));

        await Rebuild.AdvanceAsync(default);
        await Rebuild.AdvanceAsync(default);
        (await Status.PendingAsync(default)).ShouldBe([new PendingRebuild("search index", Total - 1, Total)]);
        (await SearchAsync()).ShouldBe((Total - 1, true));

        await using var restarted = Database.Compose();
        await restarted.GetServices<IRebuild>().OfType<SearchRebuild>().Single().AdvanceAsync(default);
        (await Status.PendingAsync(default)).ShouldBe([new PendingRebuild("search index", Total, Total)]);
        await restarted.FinishRebuildsAsync();
        (await Status.PendingAsync(default)).ShouldBeEmpty();
        (await SearchAsync()).ShouldBe((Total, false));
    }

    [Fact]
    public async Task Approval_that_is_erased_after_its_batch_was_read_gets_no_words()
    {
        var approval = (await CreateWithOldWordsAsync(1))[0];
        var database = Services.GetRequiredService<SqlDatabase>();
        var batch = await database.Requests.ReadAsync(
            connection => SearchBatch.ReadAsync(connection, database.Dialect, Guid.Empty, default), default);
        foreach (var command in new ApprovalCommand[] { Some.Cancel(), new ApprovalCommand.Erase(Some.Operator, "Requested") })
        {
            var entry = CommandSteps.Next(approval, await NowAsync(), command);
            (await AppendAsync(entry)).ShouldBeTrue();
            approval = entry.After;
        }

        await database.Requests.TransactionAsync(
            async connection =>
            {
                await batch.WriteAsync(connection, default);
                return true;
            },
            default);

        batch.Count.ShouldBe(1);
        (await Database.CountAsync("approval_search", approval.Id)).ShouldBe(0);
    }

    [Fact]
    public async Task Rebuild_starts_again_after_an_older_server_has_written_its_own_index()
    {
        await CreateWithOldWordsAsync(1);
        await Rebuild.AdvanceAsync(default);
        await Rebuild.AdvanceAsync(default);
        await Database.QueryAsync(ForgetWordSql);
        await Database.QueryAsync("UPDATE approval_search_version SET version = 3");

        await Services.FinishRebuildsAsync();

        (await SearchAsync()).ShouldBe((1, false));
    }

    [Fact]
    public async Task Unreadable_request_does_not_stop_the_rebuild()
    {
        var created = await CreateWithOldWordsAsync(2);
        await Database.QueryAsync($"UPDATE approval_requests SET request = '[]' WHERE id = {Database.Literal(created[0].Id)}");

        await Services.FinishRebuildsAsync();

        (await SearchAsync()).ShouldBe((1, false));
    }

    [Fact]
    public async Task Check_ignores_the_old_words_and_a_full_rebuild_completes_the_index()
    {
        await CreateWithOldWordsAsync(1);
        await Rebuild.AdvanceAsync(default);

        (await ReadModel.RunAsync(Services, isCheck: true, _ => { }, (_, _) => { }, default)).Different.ShouldBe(0);
        (await ReadModel.RunAsync(Services, isCheck: false, _ => { }, (_, _) => { }, default)).Different.ShouldBe(1);

        (await SearchAsync()).ShouldBe((1, false));
    }

    protected async Task<IReadOnlyList<Approval>> CreateWithOldWordsAsync(int count)
    {
        var now = await NowAsync();
        var create = Some.Create(Some.Request() with { Title = "zebra" });
        var entries = Enumerable.Range(0, count).Select(_ => CommandSteps.Create(Guid.CreateVersion7(), now, create)).ToList();
        await AppendAllAsync(entries);
        await Database.QueryAsync(ForgetWordSql);
        await Database.QueryAsync("UPDATE approval_search_version SET version = 2");
        return [.. entries.Select(entry => entry.After)];
    }

    protected async Task<(int Found, bool IsIncomplete)> SearchAsync()
    {
        var filter = new PendingFilter { Words = ["zebra"], Sort = PendingSort.Created, Limit = 500 };
        var page = await Services.GetRequiredService<IApprovalReader>().PendingAsync(Some.Ann, filter, default);
        return (page.Items.Count, page.IsSearchIncomplete);
    }
}
