using System.Reflection;
using System.Text.Json;
using Approvals.Application.Reading;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.Evidence.EvidenceSite;

namespace Approvals.Host.Tests.Evidence;

/// <summary>The export checks and signs the whole state of a request, whatever happens to the request after its decision.</summary>
[Trait("Tier", "CI")]
public sealed class WholeStateTests : IAsyncLifetime
{
    private static readonly string Root = LocalSite.Operator;

    private readonly EvidenceSite site = new();
    private readonly Queue<Func<Task>> beforeLogReads = new();

    public Task InitializeAsync() => Task.CompletedTask;

    public Task DisposeAsync() => site.DisposeAsync();

    [MatrixTheory]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Commented_collected_revoked_and_pseudonymized_requests_have_receipts(string provider)
    {
        site.Site = await LocalSite.StartAsync(provider);
        await CommentAsync(await ApproveAsync("ann"));
        await site.PostAsync(Root, await ApproveAsync("ann") + "/collect");
        await site.PostAsync(Root, await ApproveAsync("ann") + "/revoke", new { reason = "Wrong build" });
        await CommentAsync(await ApproveAsync("ann", "user:eve@example.com"));
        await site.PostAsync(Root, "/api/people/eve@example.com/erase", new { reason = "Asked" });

        (await ExportCheck.RunAsync(site.Site.Host.Url)).ShouldBe("4 requests, 4 receipts, 4 approved by votes, 0 without a quorum");
        (await site.RowsAsync("rules.csv"))[^1]["principals"].ShouldStartWith("user:ann@example.com\nuser:(erased ");
    }

    [Fact]
    public async Task Events_during_the_export_are_in_the_receipt_and_in_the_history()
    {
        site.Site = new(BrowserTestHost.StartIn("Production", services => services.Decorate<IApprovalReader>(Intercept), []));
        var request = await ApproveAsync("ann");
        beforeLogReads.Enqueue(() => CommentAsync(request));
        beforeLogReads.Enqueue(() => CommentAsync(request));
        (await ExportCheck.RunAsync(site.Site.Host.Url)).ShouldStartWith("1 requests, 1 receipts");
        beforeLogReads.ShouldBeEmpty();

        beforeLogReads.Enqueue(() => site.PostAsync(Root, request + "/revoke", new { reason = "Wrong build" }));
        (await site.RowsAsync("history.csv")).Single()["effectiveStatus"].ShouldBe("revoked");

        beforeLogReads.Enqueue(() => site.PostAsync(Root, request + "/erase", new { reason = "Asked" }));
        (await ProblemAsync()).ShouldBe("erased");
    }

    [Theory]
    [InlineData("comments = replace(comments, 'Done', 'Undone')", "not-verified")]
    [InlineData("comments = '{'", "unreadable")]
    [InlineData("state = json_set(state, '$.votes[0].holds[0]', 'group:board')", "not-verified")]
    [InlineData("state = json_set(state, '$.version', 3)", "not-verified")]
    public async Task State_that_differs_from_its_events_has_no_receipt(string change, string problem)
    {
        site.Site = await LocalSite.StartAsync("sqlite");
        await CommentAsync(await ApproveAsync("ann"));

        await site.Site.SqlAsync($"UPDATE approval_requests SET {change}");

        (await ProblemAsync()).ShouldBe(problem);
    }

    private async Task<string?> ProblemAsync() =>
        JsonElement.Parse(await site.TextAsync("requests/000001.jsonl")).GetProperty("problem").GetString();

    private async Task<string> ApproveAsync(string name, params string[] others)
    {
        var id = await site.AskAsync(Root, new { title = "Deploy", approvers = (string[])[$"user:{name}@example.com", .. others] });
        await site.PostAsync(TokenOf(name, "approver"), $"/api/approvals/{id}/approve");
        return $"/api/approvals/{id}";
    }

    private async Task CommentAsync(string request) => await site.PostAsync(Root, request + "/comments", new { text = "Done" });

    private IApprovalReader Intercept(IApprovalReader reader)
    {
        var proxy = DispatchProxy.Create<IApprovalReader, Interceptor>();
        ((Interceptor)proxy).Call = (method, arguments) => method.Name == nameof(reader.AuditsAsync)
            ? ReadLogsAsync((IReadOnlyCollection<Guid>)arguments[0]!)
            : method.Invoke(reader, arguments);
        return proxy;

        async Task<ILookup<Guid, Domain.Audit.JournalRow>> ReadLogsAsync(IReadOnlyCollection<Guid> ids)
        {
            if (beforeLogReads.TryDequeue(out var act))
                await act();
            return await reader.AuditsAsync(ids, CancellationToken.None);
        }
    }

    public class Interceptor : DispatchProxy
    {
        internal Func<MethodInfo, object?[], object?> Call { get; set; } = null!;

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args) => Call(targetMethod!, args!);
    }
}
