using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Offers;

/// <summary>An expense claim, from its approval to a second submission.</summary>
/// <remarks>The class has its own server, because everyone can use its policies.</remarks>
public abstract class ClaimTests(SharedLocalSite shared, string provider) : IClassFixture<SharedLocalSite>, IAsyncLifetime
{
    private const string Comment = "Only 59 EUR will be paid";

    private readonly string policyName = Unique.Name("expenses");
    private readonly string annName = Unique.Email("ann");

    private LocalSite site = null!;
    private BrowserClient rita = null!;
    private BrowserClient ann = null!;

    public async Task InitializeAsync()
    {
        site = await shared.OnAsync(provider);
        rita = await site.JoinAsync(Unique.Email("rita"), ["requester"]);
        ann = await site.JoinAsync(annName);
        await PutPolicyAsync("user:" + annName);
    }

    public Task DisposeAsync()
    {
        rita.Dispose();
        ann.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task Comment_of_an_approval_appears_once_on_each_page_of_the_requester()
    {
        var id = await ApprovedClaimAsync();

        await Eventually.Async(async () => (await rita.TextAsync("/notifications")).Contains("Approved by", StringComparison.Ordinal));
        foreach (var path in (string[])["/notifications", "/requests", "/approvals/" + id, "/embed/cards/" + id])
            (await rita.TextAsync(path)).Split(Comment).Length.ShouldBe(2, path);
    }

    [Fact]
    public async Task Rejected_claim_has_its_vote_in_the_activity_and_its_reason_once()
    {
        var id = await ClaimAsync();
        (await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/reject", new { reason = "No invoice" })).Status.ShouldBe(200);

        var page = await rita.TextAsync("/approvals/" + id);

        page.ShouldMatch("(?s)Activity.*ann.* rejected ·");
        page.ShouldNotContain("Rejected Rejected");
        page.Split("No invoice").Length.ShouldBe(2, page);
    }

    [Fact]
    public async Task Approved_claim_mentions_no_start_and_only_its_own_receipt()
    {
        var page = await rita.TextAsync("/approvals/" + await ApprovedClaimAsync());

        page.ShouldNotContain("No start");
        page.ShouldNotContain("Download receipt");
        page.ShouldMatch("(?s)Receipt.*Details.*Download signed decision");
    }

    [Theory]
    [InlineData("Train ticket", "The same request")]
    [InlineData("Trip to Berlin", "A request with the same values")]
    public async Task Repeated_claim_says_who_already_approved_it(string title, string subject)
    {
        await ApprovedClaimAsync();

        var id = await ClaimAsync(title);

        var notice = $"{subject} was already approved by {annName} on .*{Comment}";
        (await rita.TextAsync("/approvals/" + id)).ShouldMatch(notice);
        (await ann.TextAsync("/approvals/" + id)).ShouldMatch(notice);
        (await ann.TextAsync("/embed/cards/" + id)).ShouldMatch(notice);
    }

    [Fact]
    public async Task Preview_of_a_repeated_claim_warns_before_it_is_submitted()
    {
        var form = await rita.GetAsync("/approvals/new?from=" + await ApprovedClaimAsync());

        var preview = await rita.SubmitAsync(form, "/approvals/new");

        preview.VisibleText().ShouldMatch("(?s)The same request was already approved by ann.*Nothing has been sent yet");
    }

    [Fact]
    public async Task Second_of_two_pending_claims_is_left_out_of_a_bulk_approval()
    {
        var first = await ClaimAsync();
        var second = await ClaimAsync();

        var question = await LocalSite.SubmitAsync(
            ann, "/approvals/batch", ("verdict", "approve"), ("ids", first + ":1"), ("ids", second + ":1"));

        question.VisibleText().ShouldContain("A request with the same content is already pending.");
        question.Text.ShouldNotContain($"type=\"hidden\" name=\"ids\" value=\"{second}:1\"");
    }

    [Fact]
    public async Task Requests_outside_the_policy_do_not_hide_a_repeat()
    {
        await ApprovedClaimAsync();
        var other = new { title = "Other", autoApprove = new { path = "", op = "exists" } };
        for (var count = 0; count < Application.Reading.IRelatedRequests.SearchDepth; count++)
            (await rita.CallAsync(HttpMethod.Post, "/api/approvals", other)).Json.GetProperty("status").GetString().ShouldBe("approved");

        (await ann.TextAsync("/approvals/" + await ClaimAsync())).ShouldContain("The same request was already approved");
    }

    [Fact]
    public async Task Another_amount_and_a_revoked_approval_are_not_duplicates()
    {
        var first = await ApprovedClaimAsync();
        (await ann.TextAsync("/approvals/" + await ClaimAsync(amount: 90))).ShouldNotContain("already approved");

        (await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{first}/revoke", new { reason = "Mistake" })).Status.ShouldBe(200);

        (await ann.TextAsync("/approvals/" + await ClaimAsync())).ShouldNotContain("already approved");
    }

    [Fact]
    public async Task Approver_who_may_not_read_the_first_claim_learns_only_that_it_was_approved()
    {
        await ApprovedClaimAsync();
        var bobName = Unique.Email("bob");
        using var bob = await site.JoinAsync(bobName);
        await PutPolicyAsync("user:" + bobName);

        var page = await bob.TextAsync("/approvals/" + await ClaimAsync());

        page.ShouldContain("The same request was already approved.");
        page.ShouldNotContain(Comment);
    }

    private async Task PutPolicyAsync(string approver)
    {
        object[] form =
        [
            new { name = "amount", label = "Amount", type = "money", currency = "EUR" },
            new { name = "receipt", label = "Receipt", type = "link" },
        ];
        var policy = new { everyone = true, approvers = new[] { approver }, form };
        (await site.CallAsync(LocalSite.Operator, HttpMethod.Put, "/api/policies/" + policyName, policy)).Status.ShouldBeOneOf(200, 201);
    }

    private async Task<string> ClaimAsync(string title = "Train ticket", int amount = 89)
    {
        var body = new { title, policy = policyName, context = new { amount, receipt = "https://example.com/ticket.pdf" } };
        return (await rita.CallAsync(HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("id").GetString()!;
    }

    private async Task<string> ApprovedClaimAsync()
    {
        var id = await ClaimAsync();
        (await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve", new { comment = Comment })).Status.ShouldBe(200);
        return id;
    }
}

[Trait("Tier", "CI")]
public sealed class SqliteClaimTests(SharedLocalSite shared) : ClaimTests(shared, "sqlite");

[Trait("Tier", "Release")]
public sealed class PostgresClaimTests(SharedLocalSite shared) : ClaimTests(shared, "postgres");
