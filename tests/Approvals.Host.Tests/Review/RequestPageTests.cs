using Approvals.Application.Commands;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Review;

/// <summary>The request page says each thing once, and shows no internals.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class RequestPageTests(SharedBrowserTestHost shared) : IAsyncLifetime
{
    private static readonly string[] Approvers = ["user:ann-feed@company.com", "user:bob-feed@company.com"];

    private BrowserClient ann = null!;
    private BrowserClient rita = null!;

    public async Task InitializeAsync()
    {
        ann = await shared.Site.SignedInAsync("ann-feed@company.com", "approver");
        rita = await shared.Site.SignedInAsync("rita-feed@company.com", "requester");
    }

    public Task DisposeAsync()
    {
        ann.Dispose();
        rita.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task Progress_comes_first_and_one_feed_has_the_votes_and_comments()
    {
        var path = await AskAsync(new { title = "Pay", approvers = Approvers, requireMinApprovers = 2, context = new { payee = "Acme" } });
        await PostAsync(rita, path + "/comments", new { text = "Due today" });
        await PostAsync(ann, path + "/approve", new { comment = "Invoice checked" });

        var page = await rita.TextAsync(path);

        page.ShouldMatch("1 of 2 approvals.*waiting for bob-feed.*Acme.*Activity.*created the request.*Due today.*ann-feed approved");
        page.Split("Invoice checked").Length.ShouldBe(2);
    }

    [Theory]
    [InlineData(8, false)]
    [InlineData(1_000, true)]
    public async Task Context_is_shown_only_if_the_summary_omits_values(int count, bool isShown)
    {
        var context = Enumerable.Range(0, count).ToDictionary(number => $"key{number}", StringComparer.Ordinal);
        var page = (await ann.GetAsync(await AskAsync(new { title = "Pay", approvers = Approvers, context }))).Text;

        page.Contains("<h2>Context</h2>", StringComparison.Ordinal).ShouldBe(isShown);
        page.ShouldContain("Download JSON");
    }

    [Fact]
    public async Task Description_keeps_its_line_breaks()
    {
        var path = await AskAsync(new { title = "Pay", approvers = Approvers, description = "One\nTwo\nThree" });

        foreach (var page in new[] { path, CardOf(path) })
            (await ann.GetAsync(page)).Text.ShouldMatch(@"One<br />\s*Two<br />\s*Three", page);
    }

    [Fact]
    public async Task Link_to_a_commit_abbreviates_only_its_text()
    {
        const string Url = "https://example.com/shop/commit/0123456789abcdef0123456789abcdef01234567";
        var highlights = new[] { new { path = "/commit", label = "Commit", kind = "link" } };
        var path = await AskAsync(new { title = "Deploy", approvers = Approvers, context = new { commit = Url }, highlights });

        var page = await ann.GetAsync(path);

        page.Text.ShouldContain($"href=\"{Url}\"");
        page.VisibleText().ShouldContain("https://example.com/shop/commit/0123456789ab…");
        (await ann.GetAsync(CardOf(path))).Text.ShouldContain("data-ask=\"approve\"");
    }

    [Fact]
    public async Task Tag_of_the_previous_request_is_not_shown()
    {
        var tags = new Dictionary<string, string>(StringComparer.Ordinal) { ["previous-request"] = $"{Guid.NewGuid()}", ["team"] = "web" };
        var page = await ann.TextAsync(await AskAsync(new { title = "Pay", approvers = Approvers, tags }));

        page.ShouldContain("team: web");
        page.ShouldNotContain("previous-request");
    }

    [Fact]
    public async Task Automatic_delegation_names_no_channel()
    {
        using var gus = await shared.Site.SignedInAsync("gus-feed@company.com", "approver");
        var path = await AskAsync(new { title = "Pay", approvers = new[] { "user:gus-feed@company.com" } });
        var now = TimeProvider.System.GetUtcNow();
        var outOfOffice = new { from = now.AddDays(-1), to = now.AddDays(9), @delegate = Approvers[0] };
        (await gus.CallAsync(HttpMethod.Put, "/api/preferences", new { outOfOffice })).Status.ShouldBe(200);
        await Eventually.Async(async () => (await rita.TextAsync(path)).Contains("while out of office", StringComparison.Ordinal));

        foreach (var page in new[] { path, path + "/timeline" })
            (await rita.TextAsync(page)).ShouldNotMatch("while out of office.*via API", page);
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, false)]
    public async Task Rejection_is_stated_once_and_does_not_look_like_an_approval(int requireMinRejections, bool isFinal)
    {
        var path = await AskAsync(new { title = $"Pay invoice {requireMinRejections}", approvers = Approvers, requireMinRejections });
        await PostAsync(ann, path + "/reject", new { reason = "Wrong account" });

        var page = (await ann.GetAsync(path + "?done=reject")).Text;

        page.ShouldContain("data-result");
        page.ShouldNotContain("notice done");
        page.Contains("data-stated", StringComparison.Ordinal).ShouldBe(isFinal);
        page.Split("Wrong account").Length.ShouldBe(2);
    }

    [Fact]
    public async Task Finished_action_does_not_offer_a_revocation()
    {
        var path = await AskAsync(new { title = "Deploy", approvers = Approvers });
        await PostAsync(ann, path + "/approve", new { });
        (await ann.TextAsync(path)).ShouldContain("Revoke approval");

        await PostAsync(rita, path + "/start", new { });
        await PostAsync(rita, path + "/result", new { outcome = "succeeded" });

        (await ann.TextAsync(path)).ShouldNotContain("Revoke approval");
        (await ann.TextAsync(path + "/revoke-approval")).ShouldContain("The action has already finished.");
    }

    [Fact]
    public async Task Own_pending_request_has_a_cancel_button()
    {
        var path = await AskAsync(new { title = "Pay", approvers = Approvers });

        (await rita.GetAsync(path)).Text.ShouldContain($"<a class=\"button\" href=\"{path}/cancel\"");
        (await ann.TextAsync(path)).ShouldNotContain("Cancel request");
    }

    [Fact]
    public async Task Cancellation_by_the_server_does_not_show_its_internal_name()
    {
        var path = await AskAsync(new { title = "Pay", approvers = Approvers });
        var cancel = new ApprovalCommand.Cancel(new Caller(ServerNames.Server, [], Roles.Operator), "The database was restored.");
        var commands = shared.Site.Services.GetRequiredService<ApprovalCommandService>();
        await commands.SendAsync(Guid.Parse(path.Split('/')[^1]), cancel, CancellationToken.None);

        (await rita.TextAsync(path)).ShouldContain("Cancelled automatically");
        foreach (var page in new[] { path, path + "/timeline", CardOf(path), "/requests", "/history" })
            (await rita.GetAsync(page)).Text.ShouldNotContain("approvals-server", customMessage: page);
    }

    private static string CardOf(string path) => path.Replace("/approvals/", "/embed/cards/", StringComparison.Ordinal);

    private async Task<string> AskAsync(object body) => "/approvals/" + (await PostAsync(rita, "/approvals", body)).Json.GetProperty("id");

    private static async Task<BrowserResponse> PostAsync(BrowserClient person, string path, object body)
    {
        var response = await person.CallAsync(HttpMethod.Post, "/api" + path, body);
        response.Status.ShouldBeOneOf([200, 201], response.Text);
        return response;
    }
}
