using Approvals.Testing;

namespace Approvals.Host.Tests.Offers;

// Every place with an Approve button says what has happened around the request.
public sealed partial class ApproveConformanceTests
{
    private const string OtherCommit = "1111111aaaaaaa2222222bbbbbbb3333333ccccc";

    private static readonly string Job = Tokens.Create("job@example.com", ["requester"], []);
    private static readonly string[] Ann = ["user:ann@example.com"];
    private static readonly object Reason = new { reason = "Wrong <account> & no ticket." };

    [Fact]
    public async Task Earlier_rejection_is_shown_with_its_reason_and_the_changes()
    {
        await places.VoteAsync(await AskAsync("rejected", new { amount = 900 }), "reject", Reason);

        await ShouldShowAsync(
            await AskAsync("rejected", new { amount = 900 }),
            "The same request was rejected by ann@example.com", "Wrong <account> & no ticket.");
        await ShouldShowAsync(
            await AskAsync("rejected", new { amount = 90 }),
            "An earlier version of this request was rejected", "Changed since then: amount from 900 to 90.");
    }

    [Fact]
    public async Task Rejection_of_a_newer_request_is_not_called_earlier()
    {
        var older = await AskAsync("overtaken", new { amount = 41 });

        await places.VoteAsync(await AskAsync("overtaken", new { amount = 42 }), "reject", new { reason = "Too much" });

        await ShouldShowAsync(older, "A newer version of this request was rejected");
        (await places.ReadPageAsync("/approvals/" + older)).ShouldContain("“Too much”. Changed");
    }

    [Fact]
    public async Task Page_names_the_delegate_without_a_prefix()
    {
        var id = await AskAsync("handed-over", new { amount = 43 });

        await places.VoteAsync(id, "delegate", new { to = "user:bob@example.com" });

        (await places.ReadPageAsync("/approvals/" + id)).ShouldContain("You delegated your vote to bob@example.com.");
    }

    [Fact]
    public async Task Rejection_that_the_reader_may_not_see_is_only_mentioned()
    {
        var hidden = await AskAsync("hidden", new { amount = 7 }, approver: "user:bob@example.com");
        await places.VoteAsync(hidden, "reject", Reason, "bob@example.com");

        var texts = await ShouldShowAsync(await AskAsync("hidden", new { amount = 7 }), "The same request was rejected before.");

        texts.ShouldAllBe(text => !text.Contains("bob") && !text.Contains("no ticket"));
    }

    [Fact]
    public async Task Rejection_is_settled_by_a_later_approval()
    {
        await places.VoteAsync(await AskAsync("settled", new { night = true }), "reject", Reason);
        await places.VoteAsync(await AskAsync("settled", new { night = true }), "approve", new { });

        var page = await places.ReadPageAsync("/approvals/" + await AskAsync("settled", new { night = true }));

        page.ShouldNotContain("was rejected");
        page.ShouldContain("Nothing changed since");
    }

    [Fact]
    public async Task Revoked_approval_is_shown()
    {
        var revoked = await AskAsync("revoked", new { build = 5 });
        await places.VoteAsync(revoked, "approve", new { });
        await places.VoteAsync(revoked, "revoke", Reason);

        await ShouldShowAsync(await AskAsync("revoked", new { build = 5 }), "approval of the same request was revoked", "no ticket.");
    }

    [Fact]
    public async Task Objections_of_colleagues_are_shown()
    {
        string[] approvers = [.. Ann, "user:bob@example.com"];
        var id = await places.CreateAsAsync(Job, new { title = "Objected", approvers, requireMinRejections = 2 });

        await places.CommentAsync(Job, id, "Already paid.");
        await places.VoteAsync(id, "reject", new { reason = "Unknown account." }, "bob@example.com");

        await ShouldShowAsync(id, "Already paid.", "Unknown account.");
    }

    [Fact]
    public async Task Reason_for_a_delegation_is_shown_to_the_delegate()
    {
        var id = await AskAsync("delegated", new { amount = 12 }, approver: "user:bob@example.com");

        await places.VoteAsync(id, "delegate", new { to = "user:ann@example.com", reason = "Only after the freeze." }, "bob@example.com");

        var texts = await ShouldShowAsync(id, "Only after the freeze.");
        texts.ShouldAllBe(text => !text.Contains('⚠'));
    }

    [Fact]
    public async Task Newer_request_of_the_job_is_shown()
    {
        var older = await AskAsync("newer", new { sha = PlatformClaims.Commit });
        var newer = await AskAsync("newer", new { sha = OtherCommit });
        await ShouldShowAsync(older, "A newer request of this job", "is also waiting");

        await places.VoteAsync(newer, "approve", new { });

        await ShouldShowAsync(older, $"A newer request of this job, for commit {OtherCommit[..7]}, was already approved");
    }

    [Fact]
    public async Task Bulk_approval_includes_independent_requests_of_a_job_but_no_duplicate()
    {
        var duplicate = await AskAsync("refunds", new { amount = 31 });
        var independent = await AskAsync("refunds", new { amount = 31 });
        await AskAsync("refunds", new { amount = 32 });

        ShouldBeLeftOut(await places.ReadAsync(ApprovePlaces.Bulk, duplicate));
        (await places.ReadAsync(ApprovePlaces.Bulk, independent)).OffersApprove.ShouldBeTrue();
    }

    [Fact]
    public async Task Other_verified_commit_is_shown_and_is_never_called_unchanged()
    {
        var body = new { title = "Deploy", workflowId = "commit", approvers = Ann, context = new { region = "eu" } };
        await places.VoteAsync(await places.CreateAsAsync(places.Issuer.Token(PlatformClaims.GitHub("1")), body), "approve", new { });
        var claims = PlatformClaims.GitHub("2");
        claims["sha"] = OtherCommit;

        var id = await places.CreateAsAsync(places.Issuer.Token(claims), body);

        var texts = await ShouldShowAsync(id, $"commit {OtherCommit[..12]} instead of {PlatformClaims.Commit[..12]}");
        texts.ShouldAllBe(text => !text.Contains("Nothing changed"));
    }

    [Fact]
    public async Task Empty_contexts_are_not_compared()
    {
        await places.VoteAsync(await AskAsync("empty", new { }), "approve", new { });

        var page = await places.ReadPageAsync("/approvals/" + await AskAsync("empty", new { }));

        page.ShouldNotContain("Nothing changed");
        page.ShouldNotContain("earlier approval");
    }

    [Fact]
    public async Task Deactivated_initiator_is_shown_and_their_own_request_is_cancelled()
    {
        var deactivate = await places.ProvisionAsync("dora@example.com");
        var body = new { title = "Export", approvers = Ann, initiator = "user:dora@example.com" };
        var run = await places.CreateAsAsync(await places.CreateKeyAsync(), body);
        var own = await places.CreateAsAsync(Tokens.Create("dora@example.com", ["requester"], []), body);

        await deactivate();

        await Eventually.Async(async () => await places.StatusAsync(own) == "cancelled");
        await ShouldShowAsync(run, "dora@example.com, who started this request, has been deactivated.");
    }

    [Fact]
    public async Task All_short_values_are_visible_and_times_keep_their_seconds()
    {
        var context = Enumerable.Range(1, 40).ToDictionary(number => $"field{number}", number => $"value-{number}-end");
        context["restoreTo"] = "2027-01-05T14:03:59Z";
        context["incidentAt"] = "2027-01-05T14:03:01.25Z";

        await ShouldShowAsync(await places.CreateAsync(context), "value-8-end", "value-40-end", "14:03:59 UTC", "14:03:01.25 UTC");
    }

    private Task<string> AskAsync(string workflowId, object context, string approver = "user:ann@example.com") =>
        places.CreateAsAsync(Job, new { title = "Pay", workflowId, jobId = "gate", approvers = new[] { approver }, context });

    /// <returns>The text of each place.</returns>
    private async Task<List<string>> ShouldShowAsync(string id, params string[] phrases)
    {
        List<string> texts =
        [
            await places.ReadPageAsync("/approvals/" + id),
            System.Text.RegularExpressions.Regex.Unescape(await places.ReadHtmlAsync($"/api/approvals/{id}/content")),
        ];
        foreach (var place in ApprovePlaces.All)
        {
            var output = await places.ReadAsync(place, id);
            if (place == ApprovePlaces.Bulk && output.Text.Contains("Too long to approve in bulk", StringComparison.Ordinal))
            {
                output.OffersApprove.ShouldBeFalse();
                continue;
            }

            // Bulk approval comes last, and leaves out a request about which the other places warn.
            if (place == ApprovePlaces.Bulk && texts.Exists(text => text.Contains('⚠')))
                ShouldBeLeftOut(output);
            else
                output.OffersApprove.ShouldBeTrue($"{place}: {output.Text}");
            texts.Add(place == ApprovePlaces.Slack ? System.Net.WebUtility.HtmlDecode(output.Text) : output.Text);
        }

        foreach (var text in texts)
            phrases.Where(phrase => !text.Contains(phrase, StringComparison.Ordinal)).ShouldBeEmpty(text);
        return texts;
    }
}
