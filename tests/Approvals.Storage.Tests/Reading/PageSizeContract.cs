using System.Text.Json;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage.Reading;
using Approvals.Storage.Tests.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Reading;

/// <summary>Lists of approvals with long contexts and many approvers with long names.</summary>
public abstract class PageSizeContract : JournalContract
{
    private static readonly Caller Auditor = Some.Person("aud", Roles.Auditor);

    private static readonly ApprovalRequest Large = Some.Request() with
    {
        Context = new RawJson($$"""{"plan":"{{new string('x', 100_000)}}"}"""),
        Stages = [new Stage("review", [new Rule([.. Enumerable.Range(0, 400).Select(i => Principal.User($"{i}{new string('é', 180)}"))], 1)])],
    };

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Pages_of_large_approvals_end_early_and_together_have_every_approval_once()
    {
        var reader = Services.GetRequiredService<IApprovalReader>();
        var created = new List<Approval>();
        for (var i = 0; i < 8; i++)
            created.Add(await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(Large))));
        foreach (var sort in Enum.GetValues<PendingSort>())
        {
            var filter = new PendingFilter { Sort = sort, Limit = 200 };
            await ShouldHavePagesAsync(
                created.OrderBy(approval => approval.CreatedAt).ThenBy(approval => approval.Id), after => reader.PendingAsync(Auditor, filter with { After = after }, default));
            var named = await reader.PendingAsync(Auditor, filter with { Only = [.. created.Select(approval => approval.Id)] }, default);
            (named.Items.Count, named.Next).ShouldBe((created.Count, null));
        }

        var decided = new List<Approval.Decided>();
        foreach (var approval in created)
        {
            var entry = CommandSteps.Next(approval, await NowAsync(), Some.Cancel());
            (await AppendAsync(entry)).ShouldBeTrue();
            decided.Add((Approval.Decided)entry.After);
        }

        await ShouldHavePagesAsync(
            decided.OrderByDescending(approval => approval.Decision.At).ThenByDescending(approval => approval.Id),
            after => reader.HistoryAsync(Auditor, new HistoryFilter { Limit = 200, After = after }, default));
    }

    private static async Task ShouldHavePagesAsync(IEnumerable<Approval> expected, Func<PageKey?, Task<ApprovalList>> read)
    {
        var (listed, pages, page) = (new List<Guid>(), 0, ApprovalList.Empty);
        do
        {
            page = await read(page.Next);
            page.Items.ShouldNotBeEmpty();
            page.Items.Select(item => ApprovalView.InList(item, default))
                .Sum(view => (long)JsonSerializer.SerializeToUtf8Bytes(view, DomainJson.Compact.ApprovalView).Length)
                .ShouldBeLessThan(ListPage.MaxSize);
            listed.AddRange(page.Items.Select(item => item.Id));
            pages++;
        }
        while (page.Next is not null);

        listed.ShouldBe(expected.Select(approval => approval.Id));
        pages.ShouldBeGreaterThan(1);
    }
}
