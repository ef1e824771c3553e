using Approvals.Host.Tests.Scim;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

/// <summary>The pages that confirm a reset or a deactivation, and the marks on requests that too few people can vote on.</summary>
[Trait("Tier", "CI")]
[Collection(WithLocalSite.Name)]
public sealed class StrandedRequestTests(SharedLocalSite shared)
{
    private const string Mark = "Too few people can vote";

    public static TheoryData<string> Databases => Providers;

    private string Ann { get; } = Unique.Email("ann");

    private string Bob { get; } = Unique.Email("bob");

    private string Carl { get; } = Unique.Email("carl");

    private string Rita { get; } = Unique.Email("rita");

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Deactivation_lists_the_affected_requests_and_reports_each_replacement(string provider)
    {
        var site = await shared.OnAsync(provider);
        var (security, ops) = (Unique.Name("security"), Unique.Name("ops"));
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        using var bob = await site.JoinAsync(Bob, ["approver"], [security, ops]);
        using var carl = await site.JoinAsync(Carl, ["approver", "requester"], [ops]);
        using var rita = await site.JoinAsync(Rita, ["requester"]);
        var named = await AskAsync(rita, "Named", "user:" + Bob);
        var refused = await AskAsync(carl, "From Carl", "user:" + Bob);
        await AskAsync(rita, "Small group", "group:" + security);
        await AskAsync(rita, "Large group", "group:" + ops);
        await AskAsync(rita, "Somebody else", "user:" + Carl);

        (await ann.GetAsync("/people/account?name=" + Bob)).Text.ShouldContain("href=\"/people/deactivate?name=");
        var question = await ann.GetAsync("/people/deactivate?name=" + Bob);

        question.VisibleText().ShouldSatisfyAllConditions(
            page => page.ShouldContain("Named Assigned to this person. Too few people could vote without a replacement."),
            page => page.ShouldContain($"Small group Too few known members of {security} could vote."),
            page => page.ShouldNotContain("Large group"),
            page => page.ShouldNotContain("Somebody else"));
        var misspelled = await ann.SubmitAsync(question, "/people/deactivate", ("to", "k" + Carl[1..]));
        misspelled.Status.ShouldBe(422);
        (await bob.GetAsync("/api/me")).Status.ShouldBe(200);

        var report = await ann.SubmitAsync(misspelled, "/people/deactivate", ("to", Carl));

        report.VisibleText().ShouldSatisfyAllConditions(
            page => page.ShouldContain("The account has been deactivated."),
            page => page.ShouldContain("Named Replaced by carl"),
            page => page.ShouldContain("From Carl Not replaced. You cannot delegate a vote to the requester."));
        (await bob.GetAsync("/api/me")).Status.ShouldBe(401);
        (await carl.CallAsync(HttpMethod.Post, $"/api{named}/approve")).Json.GetProperty("status").GetString().ShouldBe("approved");
        (await RequestTextAsync(carl, refused)).ShouldContain(Mark);
        (await ann.GetAsync("/people/deactivate?name=" + Ann)).Status.ShouldBe(302, "operators cannot deactivate themselves");
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Deactivation_lists_every_approving_vote_even_after_the_voter_lost_the_group_and_role(string provider)
    {
        await using var site = await StartAsync(provider);
        using var ann = await site.JoinAsync(Ann, ["operator", "requester"]);
        using var bob = await site.JoinAsync(Bob, ["approver"], ["ops"]);
        (await ann.TextAsync("/people/deactivate?name=" + Bob)).ShouldMatch("No pending request has.*This check doesn't cover");
        (await site.CallAsync(Operator, HttpMethod.Post, "/api/freezes", new { reason = "Incident" })).Status.ShouldBe(201);
        var half = await AskAsync(ann, new { title = "Half", approvers = new[] { "group:ops" }, requireMinApprovers = 2 });
        var held = await AskAsync(ann, "Held", "user:" + Bob);
        var retracted = await AskAsync(ann, new { title = "Retracted", requireMinApprovers = 2 });
        foreach (var request in (string[])[half, held, retracted])
            (await bob.CallAsync(HttpMethod.Post, $"/api{request}/approve")).Status.ShouldBe(200);
        (await bob.CallAsync(HttpMethod.Delete, $"/api{retracted}/vote")).Status.ShouldBe(200);

        await ShouldListVotesAsync();
        (await ann.TextAsync("/people/reset?name=" + Bob)).ShouldNotContain("approving vote");

        var demotion = new { roles = new[] { "requester" }, groups = Array.Empty<string>() };
        (await site.CallAsync(Operator, HttpMethod.Patch, "/api/people/" + Bob, demotion)).Status.ShouldBe(200);
        await ShouldListVotesAsync();

        async Task ShouldListVotesAsync() => (await ann.GetAsync("/people/deactivate?name=" + Bob)).VisibleText()
            .ShouldSatisfyAllConditions(
                page => page.ShouldContain("Half This person's approving vote will still count."),
                page => page.ShouldContain("Held This person's approving vote will still count."),
                page => page.ShouldNotContain("Retracted This person's"),
                page => page.ShouldNotContain("Replace with"),
                page => page.ShouldNotContain("No pending request"));
    }

    [Fact]
    public async Task Reset_lists_only_the_requests_that_lose_the_vote()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        using var bob = await site.JoinAsync(Bob);
        using var carl = await site.JoinAsync(Carl);
        using var rita = await site.JoinAsync(Rita, ["requester"]);
        var strict = Unique.Name("strict");
        var policy = new { approvers = new[] { "user:" + Bob }, audiences = new[] { "vault" }, redeemCauses = new[] { "votes" } };
        (await site.CallAsync(Operator, HttpMethod.Put, "/api/policies/" + strict, policy)).Status.ShouldBe(201);
        var replaced = await AskAsync(rita, new { title = "First strict", policy = strict });
        var stranded = await AskAsync(rita, new { title = "Second strict", policy = strict });
        var plain = await AskAsync(rita, "Plain", "user:" + Bob);

        var question = await ann.GetAsync("/people/reset?name=" + Bob);
        question.VisibleText().ShouldSatisfyAllConditions(
            page => page.ShouldContain("First strict"),
            page => page.ShouldContain("An emailed link doesn't affect them."),
            page => page.ShouldNotContain("Plain"));
        var report = await ann.SubmitAsync(question, "/people/reset", ("to", Carl), ("requests", replaced.Split('/')[^1]));
        report.VisibleText().ShouldContain("First strict Replaced by carl");
        var account = await ann.GetAsync($"/people/account?name={Bob}&link=new");
        var link = new Uri(account.Text.Split("id=\"new-link\">")[1].Split('<')[0]).AbsolutePath;
        using var browser = site.Host.Visitor();
        (await SubmitAsync(browser, link, ("password", OtherPassword))).Status.ShouldBe(303);

        (await RequestTextAsync(rita, replaced)).ShouldNotContain(Mark);
        (await RequestTextAsync(rita, plain)).ShouldNotContain(Mark);
        (await RequestTextAsync(rita, stranded)).ShouldSatisfyAllConditions(
            page => page.ShouldContain("because an operator reset the account"),
            page => page.ShouldContain("ask an operator to replace the approver"));
        var form = await ann.GetAsync(stranded + "/replace");
        (await ann.SubmitAsync(form, stranded + "/replace", ("to", Carl))).Status.ShouldBe(303);
        (await RequestTextAsync(rita, stranded)).ShouldNotContain(Mark);
    }

    [Fact]
    public async Task Requester_and_operators_see_the_mark_until_someone_can_vote()
    {
        await using var site = await StartAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        using var bob = await site.JoinAsync(Bob, ["approver"], ["security"]);
        using var carl = await site.JoinAsync(Carl, ["approver"], ["security"]);
        using var rita = await site.JoinAsync(Rita, ["requester", "approver"], ["security"]);
        var request = await AskAsync(rita, new { title = "Deploy", approvers = new[] { "group:security" }, requireMinApprovers = 2 });
        (await rita.TextAsync("/requests")).ShouldNotContain(Mark);

        (await SubmitAsync(ann, "/people/deactivate", ("name", Bob))).Status.ShouldBe(303);

        (await RequestTextAsync(rita, request)).ShouldSatisfyAllConditions(
            page => page.ShouldContain("It needs 1 more person"),
            page => page.ShouldContain("[group] security has too few known members"),
            page => page.ShouldContain("ask an operator to add an approver to the group"));
        (await rita.TextAsync("/requests")).ShouldContain(Mark);
        (await ann.GetAsync("/?tab=all", ("X-Fragment", "1"))).Text.ShouldContain(Mark);
        (await ann.GetAsync("/?tab=all&ids=" + request.Split('/')[^1])).Text.ShouldContain(Mark);
        (await RequestTextAsync(carl, request)).ShouldNotContain(Mark);

        var key = new { name = "reviewer", roles = new[] { "approver" }, groups = new[] { "security" } };
        var id = (await site.CallAsync(Operator, HttpMethod.Post, "/api/keys", key)).Json.GetProperty("id");
        (await RequestTextAsync(rita, request)).ShouldNotContain(Mark);
        await site.CallAsync(Operator, HttpMethod.Delete, $"/api/keys/{id}");
        (await RequestTextAsync(rita, request)).ShouldContain(Mark);
        await site.InviteAsync("dora@example.com", ["approver"], ["security"]);
        (await RequestTextAsync(rita, request)).ShouldNotContain(Mark);
    }

    [Fact]
    public async Task Names_and_groups_that_a_token_can_still_present_are_not_marked()
    {
        await using var site = await StartAsync("sqlite");
        using var rita = await site.JoinAsync(Rita, ["requester"]);
        await site.CallAsync(Testing.Tokens.Create(Bob, ["approver"], ["seen"]), HttpMethod.Get, "/api/me");
        await AskAsync(rita, "Unknown user", "user:" + Carl);
        await AskAsync(rita, "Unknown group", "group:unseen");
        await AskAsync(rita, new { title = "Group from tokens", approvers = new[] { "group:seen" }, requireMinApprovers = 2 });
        await AskAsync(rita, new { title = "Any approver", requireMinApprovers = 2 });

        (await rita.TextAsync("/requests")).ShouldSatisfyAllConditions(
            page => page.ShouldContain("Any approver"), page => page.ShouldNotContain(Mark));
    }

    [Fact]
    public async Task Deactivation_counts_and_lists_the_requests_that_it_cancels()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["operator", "requester"]);
        using var bob = await site.JoinAsync(Bob, ["approver", "requester"]);
        var own = await Task.WhenAll(Enumerable.Range(0, 14).Select(_ => AskAsync(bob, "Claim", "user:" + Carl)));
        await AskAsync(ann, "For Bob", "user:" + Bob);

        var page = await ann.GetAsync("/people/deactivate?name=" + Bob);

        page.VisibleText().ShouldContain("14 pending requests by this person will be cancelled");
        page.VisibleText().ShouldContain("Pending requests with this approver (1)");
        own.ShouldAllBe(path => page.Text.Contains(path, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Without_tokens_unknown_names_and_groups_are_marked()
    {
        await using var site = await StartAsync("sqlite", ("Auth:Jwt:SigningKey", ""));
        using var ann = site.Host.Visitor();
        var setup = (await site.Invitations.IssueSetupLinkAsync(default))!.Path;
        (await SubmitAsync(ann, setup, ("name", Ann), ("password", Password))).Status.ShouldBe(303);

        var user = await AskAsync(ann, "Deploy", "user:" + Bob);
        var group = await AskAsync(ann, "Deploy", "group:securty");
        var anyone = await AskAsync(ann, new { title = "Deploy" });

        (await RequestTextAsync(ann, user)).ShouldContain("has no account.");
        (await RequestTextAsync(ann, group)).ShouldContain("[group] securty has too few known members");
        (await RequestTextAsync(ann, anyone)).ShouldContain("To continue, invite another approver.");
    }

    [Fact]
    public async Task Users_and_groups_of_the_directory_are_marked_after_a_deactivation()
    {
        await using var site = BrowserTestHost.Start(("Auth:Scim:Token", ScimClient.Token));
        using var http = new HttpClient { BaseAddress = site.Url };
        var directory = new ScimClient(http);
        var bob = await directory.CreateUserAsync(Bob);
        await directory.AddAsync(await directory.CreateGroupAsync("security"), bob);
        using var rita = await site.SignedInAsync(Rita, "requester");
        var named = await AskAsync(rita, "Named", "user:" + Bob);
        var group = await AskAsync(rita, "Group", "group:security");
        var unknown = await AskAsync(rita, "Outside the directory", "group:contractors");
        (await rita.TextAsync("/requests")).ShouldNotContain(Mark);

        await directory.SetActiveAsync(bob, isActive: false);

        (await RequestTextAsync(rita, named)).ShouldContain("To continue, replace the approver.");
        (await RequestTextAsync(rita, group)).ShouldContain("[group] security has too few known members");
        (await RequestTextAsync(rita, unknown)).ShouldNotContain(Mark);
    }

    /// <summary>Reads the request without the list beside it, in which other requests can be marked.</summary>
    private static async Task<string> RequestTextAsync(BrowserClient reader, string path)
    {
        var page = await reader.GetAsync(path, ("X-Fragment", "1"));
        page.Status.ShouldBe(200);
        return page.TextWithIcons();
    }

    private static Task<string> AskAsync(BrowserClient requester, string title, string approver) =>
        AskAsync(requester, new { title, approvers = new[] { approver } });

    /// <returns>The path of the request's page.</returns>
    private static async Task<string> AskAsync(BrowserClient requester, object body)
    {
        var created = await requester.CallAsync(HttpMethod.Post, "/api/approvals", body);
        created.Status.ShouldBe(201, created.Text);
        return "/approvals/" + created.Json.GetProperty("id").GetString();
    }
}
