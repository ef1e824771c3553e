using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Reading;

/// <summary>Lists that contain approvals whose state cannot be read, because a newer version wrote it or because it is damaged.</summary>
public abstract class UnreadableContract : JournalContract
{
    private static readonly Caller Auditor = Some.Person("aud", Roles.Auditor);

    private IApprovalReader Reader => Services.GetRequiredService<IApprovalReader>();

    [Theory]
    [InlineData(PendingSort.Deadline)]
    [InlineData(PendingSort.Created)]
    [InlineData(PendingSort.Priority)]
    public async Task Pending_list_names_what_it_cannot_read_and_has_all_others(PendingSort sort)
    {
        var created = new List<Approval>();
        for (var i = 0; i < 7; i++)
            created.Add(await CreatedAsync());
        created = [.. created.OrderBy(approval => approval.CreatedAt).ThenBy(approval => approval.Id)];
        // Two pages of two would have nothing else, and one page ends with it.
        Approval[] unreadable = [created[1], created[2], created[3], created[5]];
        foreach (var approval in unreadable)
            await MakeUnreadableAsync(approval.Id);
        foreach (var caller in new[] { Auditor, Some.Ann })
        {
            var (items, named) = await PagesAsync(after => Reader.PendingAsync(caller, new PendingFilter { Sort = sort, Limit = 2, After = after }, default));
            items.ShouldBe(created.Except(unreadable).Select(approval => approval.Id));
            named.ShouldBe(unreadable.Select(approval => new UnreadableApproval
            {
                Id = approval.Id,
                Version = 1,
                Status = "pending",
                Title = approval.Request.Title,
                Requester = approval.Request.Requester.Text,
                CreatedAt = approval.CreatedAt,
            }));
        }
    }

    [Fact]
    public async Task History_names_what_it_cannot_read_and_has_all_others()
    {
        var decided = new List<Approval>();
        for (var i = 0; i < 5; i++)
        {
            var entry = CommandSteps.Next(await CreatedAsync(), await NowAsync(), Some.Cancel());
            (await AppendAsync(entry)).ShouldBeTrue();
            decided.Add(entry.After);
        }

        decided = [.. decided.OfType<Approval.Decided>().OrderByDescending(approval => approval.Decision.At).ThenByDescending(approval => approval.Id)];
        Approval[] unreadable = [decided[0], decided[3]];
        foreach (var approval in unreadable)
            await MakeUnreadableAsync(approval.Id);
        var (items, named) = await PagesAsync(after => Reader.HistoryAsync(
            Auditor, new HistoryFilter { Limit = 2, After = after }, default));
        items.ShouldBe(decided.Except(unreadable).Select(approval => approval.Id));
        named.Select(approval => (approval.Id, approval.Status)).ShouldBe(unreadable.Select(approval => (approval.Id, "cancelled")));
    }

    private static async Task<(List<Guid> Items, List<UnreadableApproval> Unreadable)> PagesAsync(Func<PageKey?, Task<ApprovalList>> read)
    {
        var (items, unreadable) = (new List<Guid>(), new List<UnreadableApproval>());
        var page = ApprovalList.Empty;
        do
        {
            page = await read(page.Next);
            (page.Items.Count + page.Unreadable.Count).ShouldBeInRange(1, 2);
            items.AddRange(page.Items.Select(approval => approval.Id));
            unreadable.AddRange(page.Unreadable);
        }
        while (page.Next is not null);
        return (items, unreadable);
    }

    private async Task MakeUnreadableAsync(Guid id) =>
        await Database.QueryAsync($"UPDATE approval_requests SET state = '{{\"version\":\"two\"}}' WHERE id = {Database.Literal(id)}");
}
