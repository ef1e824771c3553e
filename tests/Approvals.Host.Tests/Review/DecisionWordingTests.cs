using System.Net;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Review;

/// <summary>Pages name who decided, on whose behalf, and when in the reader's time zone.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class DecisionWordingTests(SharedBrowserTestHost shared) : IAsyncLifetime
{
    private const string Timestamp = @"\d{4}-\d\d-\d\dT\d\d";
    private const string TokyoTime = @"\d+ \w{3} \d{4}, \d\d:\d\d UTC\+9";

    private readonly string suffix = Guid.NewGuid().ToString("N")[..8];
    private BrowserClient rita = null!;
    private BrowserClient ann = null!;
    private BrowserClient bob = null!;

    public async Task InitializeAsync()
    {
        rita = await SignInAsync("rita", "requester");
        ann = await SignInAsync("ann", "approver");
        bob = await SignInAsync("bob", "approver");
    }

    public Task DisposeAsync()
    {
        rita.Dispose();
        ann.Dispose();
        bob.Dispose();
        return Task.CompletedTask;
    }

    [Theory]
    [InlineData("approve", null, "Approved")]
    [InlineData("reject", null, "Rejected")]
    [InlineData("reject", true, "Changes requested")]
    public async Task Decision_History_and_notification_say_for_whom_a_delegate_voted(string verdict, bool? changesRequested, string title)
    {
        var id = await CreateAsync(new { title = "Deploy", approvers = new[] { User("ann") } });
        await PostAsync(ann, id, "delegate", new { to = User("bob") });

        await PostAsync(bob, id, verdict, verdict == "approve" ? new { } : new { reason = "Not now", changesRequested });

        var decision = $"{title} by bob-{suffix} on behalf of ann-{suffix}";
        (await rita.TextAsync("/approvals/" + id)).ShouldContain(decision);
        (await rita.TextAsync("/history")).ShouldContain($"bob-{suffix} on behalf of ann-{suffix}");
        await Eventually.Async(async () => (await rita.TextAsync("/notifications")).Contains(decision, StringComparison.Ordinal));
    }

    [Fact]
    public async Task List_of_approvers_marks_only_the_delegate()
    {
        using var cy = await SignInAsync("cy", "approver");
        var id = await CreateAsync(new { title = "Deploy", approvers = new[] { User("ann"), User("cy") }, requireMinApprovers = 2 });
        await PostAsync(ann, id, "delegate", new { to = User("bob") });

        await PostAsync(bob, id, "approve", new { });
        await PostAsync(cy, id, "approve", new { });

        (await rita.TextAsync("/approvals/" + id)).ShouldMatch($@"by bob-{suffix} \(on behalf of ann-{suffix} ?\) and cy-{suffix}");
        var vote = $"bob-{suffix} approved on behalf of ann-{suffix}";
        await Eventually.Async(async () => (await rita.TextAsync("/notifications")).Contains(vote, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Every_late_action_is_refused_with_a_name_and_a_local_time()
    {
        var id = await CreateAsync(new { title = "Deploy", approvers = new[] { User("ann"), User("bob") } });
        var path = "/approvals/" + id;
        var rejection = await ann.GetAsync(path + "/reject");
        var changes = await ann.GetAsync(path + "/request-changes");
        await PostAsync(bob, id, "approve", new { });

        BrowserResponse[] pages =
        [
            await ann.SubmitAsync(rejection, path + "/reject", ("comment", "No")),
            await ann.SubmitAsync(changes, path + "/request-changes", ("comment", "No")),
            await ann.GetAsync(path + "/approve"),
            await ann.GetAsync(path + "/request-changes"),
            await rita.GetAsync(path + "/cancel"),
        ];

        foreach (var text in pages.Select(page => page.VisibleText()))
        {
            text.ShouldMatch($@"no longer pending\. Approved by bob-{suffix}@company\.com, {TokyoTime}\.");
            text.ShouldNotMatch(Timestamp);
        }
    }

    [Fact]
    public async Task Reason_that_the_server_wrote_has_local_times()
    {
        const string Start = "2020-01-01T00:00:00Z";
        var id = await CreateAsync(new { title = "Deploy", approvers = new[] { User("ann") }, notBefore = Start, validForMs = 60_000 });

        foreach (var path in (string[])[$"/approvals/{id}", $"/approvals/{id}/timeline", "/requests"])
        {
            var text = await rita.TextAsync(path);
            text.ShouldContain("The start window ended at 1 Jan 2020, 09:01 UTC+9.", Case.Sensitive, path);
            text.ShouldNotMatch(Timestamp, path);
        }
    }

    [Fact]
    public async Task Timestamp_in_an_approvers_reason_stays_as_typed()
    {
        const string Reason = "See the log at 2027-01-05T11:57:23Z";
        var id = await CreateAsync(new { title = "Deploy", approvers = new[] { User("ann") } });

        await PostAsync(ann, id, "reject", new { reason = Reason });

        (await rita.TextAsync("/approvals/" + id)).ShouldContain(Reason);
    }

    [Fact]
    public async Task Stage_that_needs_one_approval_uses_the_singular()
    {
        var stages = new[] { User("ann"), User("bob") }.Select(user => new { rules = new[] { new { from = new[] { user } } } });
        var id = await CreateAsync(new { title = "Deploy", stages });

        (await ann.TextAsync("/approvals/" + id)).ShouldMatch("0 of 1 approval(?!s)");
    }

    private static async Task PostAsync(BrowserClient person, string id, string action, object body)
    {
        var response = await person.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/{action}", body);
        response.Status.ShouldBe(200, response.Text);
    }

    private string User(string name) => $"user:{name}-{suffix}@company.com";

    private async Task<BrowserClient> SignInAsync(string name, string role)
    {
        var person = await shared.Site.SignedInAsync($"{name}-{suffix}@company.com", role);
        person.Cookies.Add(shared.Site.Url, new Cookie("approvals-zone", "Asia/Tokyo"));
        return person;
    }

    private async Task<string> CreateAsync(object body)
    {
        var created = await rita.CallAsync(HttpMethod.Post, "/api/approvals", body);
        created.Status.ShouldBe(201, created.Text);
        return created.Json.GetProperty("id").GetString()!;
    }
}
