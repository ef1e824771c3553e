using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Review;
using Approvals.Host.Tests.Support;

namespace Approvals.Host.Tests.Offers;

/// <summary>A notice that appears while a page is open holds the approval once.</summary>
[Collection(WithRequestPages.Name)]
[Trait("Tier", "CI")]
public sealed class LateNoticeTests(SharedLocalSite shared)
{
    private readonly string job = Testing.Tokens.Create(Unique.Email("job"), ["requester"], []);
    private readonly string annName = Unique.Email("ann");
    private readonly string bobName = Unique.Email("bob");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Approval_waits_until_the_newer_request_was_seen(bool isBulk)
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(annName);
        var body = new { title = "Deploy", workflowId = Guid.NewGuid(), approvers = (string[])["user:" + annName] };
        var created = (await site.CallAsync(job, HttpMethod.Post, "/api/approvals", body)).Json;
        var id = created.GetProperty("id").GetString();
        var seen = await KeysAsync();
        await site.CallAsync(job, HttpMethod.Post, "/api/approvals", body);

        (await ApproveAsync(seen)).ShouldContain("there is new information");
        (await StatusAsync()).ShouldBe("pending");
        await ApproveAsync(await KeysAsync());
        (await StatusAsync()).ShouldBe("approved");

        async Task<string> KeysAsync() => (await ann.GetAsync($"/approvals/{id}")).Text.Split("name=\"notices\"")[1].Split('>')[0]
            .Split('"').ElementAtOrDefault(1) ?? "";

        async Task<string?> StatusAsync() =>
            (await site.CallAsync(job, HttpMethod.Get, $"/api/approvals/{id}")).Json.GetProperty("status").GetString();

        async Task<string> ApproveAsync(string keys)
        {
            (string, string)[] form = [("confirmed", "yes"), ("notices", keys)];
            (string, string)[] bulk = [.. form, ("verdict", "approve"), ("ids", $"{id}:{created.GetProperty("revision")}")];
            return (await LocalSite.SubmitAsync(ann, isBulk ? "/approvals/batch" : $"/approvals/{id}/approve", isBulk ? bulk : form)).Text;
        }
    }

    [Fact]
    public async Task Comments_of_votes_and_of_each_author_are_shown_and_hold_an_approval_on_the_page()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(annName);
        using var bob = await site.JoinAsync(bobName);
        var body = new { title = "Pay", approvers = (string[])["user:" + annName, "user:" + bobName], requireMinApprovers = 2 };
        var created = await site.CallAsync(job, HttpMethod.Post, "/api/approvals", body);
        var page = $"/approvals/{created.Json.GetProperty("id")}";

        await ann.CallAsync(HttpMethod.Post, $"/api{page}/approve", new { comment = "Only if Legal agrees" });
        for (var reminder = 0; reminder < 5; reminder++)
            await site.CallAsync(job, HttpMethod.Post, $"/api{page}/comments", new { text = "Still waiting" });

        var warning = (await bob.GetAsync($"/api{page}/vote-warning")).Text;
        warning.ShouldContain("Only if Legal agrees");
        warning.ShouldContain("2 more comments");
        (await LocalSite.SubmitAsync(bob, page + "/approve", ("confirmed", "yes"), ("notices", ""))).Status.ShouldBe(409);
    }

    [Fact]
    public async Task Last_delegate_of_a_chain_sees_the_reason_of_each_delegation()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(annName);
        using var bob = await site.JoinAsync(bobName);
        var cyName = Unique.Email("cy");
        var deeName = Unique.Email("dee");
        using var cy = await site.JoinAsync(cyName);
        using var dee = await site.JoinAsync(deeName);
        var body = new { title = "Pay", approvers = (string[])["user:" + annName, "user:" + deeName] };
        var request = $"/api/approvals/{(await site.CallAsync(job, HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("id")}";

        var path = request + "/delegate";
        var first = await ann.CallAsync(HttpMethod.Post, path, new { to = "user:" + bobName, reason = "Check the IBAN" });
        var second = await bob.CallAsync(HttpMethod.Post, path, new { to = "user:" + cyName, reason = "On a train" });

        (first.Status, second.Status).ShouldBe((200, 200), first.Text + second.Text);
        var warning = (await cy.GetAsync(request + "/vote-warning")).Text;
        warning.ShouldContain("Check the IBAN");
        warning.ShouldContain("On a train");
        (await dee.GetAsync(request + "/vote-warning")).Text.ShouldNotContain("Check the IBAN");
    }
}
