using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>Try it in the policy editor.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class PolicyEditorTrialTests(SharedBrowserTestHost shared)
{
    private const string Refunds = """
        'autoApprove':{'path':'/amount','op':'lt','value':100},
        'autoReject':[{'when':{'path':'/amount','op':'lt','value':0},'reason':'Negative amount'}],
        'stages':[
          {'name':'Support','rules':[{'from':['user:sue']}]},
          {'name':'CFO','mandatory':true,'when':{'path':'/country','op':'eq','value':'KP'},'rules':[{'from':['user:cfo']}]}]
        """;

    [Fact]
    public async Task Context_shows_what_the_unsaved_draft_would_do_and_stores_nothing()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "try-context", Refunds);
        (string Context, string Result)[] cases =
        [
            ("""{"amount":500,"country":"DE"}""", "approval from sam\\. If .*Support Asked.*CFO Doesn't apply.*country \\(\"DE\"\\)"),
            ("""{"amount":50,"country":"DE"}""", "approved automatically.*amount \\(50\\) is under 100.*Support Skipped"),
            ("""{"amount":50,"country":"KP"}""", "approval from sam, then cfo.*prevents automatic approval.*CFO Asked"),
            ("""{"amount":-1}""", "rejected automatically Reason: Negative amount"),
            ("""{"amount":"1"}""", "People would be asked.*couldn't be checked because amount .*: Negative amount"),
            ("[1]", "would be refused.*context: Must be a JSON object"),
            ("{", "The context can't be read"),
        ];

        foreach (var (context, result) in cases)
        {
            await editor.ClickAsync("try-context", ("approvers-0", "sam"), ("try-context", context));
            editor.Text.ShouldMatch(result);
        }

        editor.Focused.ShouldContain("trial-result");
        await editor.ShouldHaveStoredAsync("version", "1");
        await editor.ReloadAsync();
        editor.ValueOf("try-request").ShouldBeNull();
    }

    [Fact]
    public async Task Time_and_initiator_are_tried_and_kept_in_an_example()
    {
        const string Stages = "'stages':[{'rules':[{'min':1}]},{'name':'Late','rules':[{'min':1}]},{'name':'Second','rules':[{'min':1}]}]";
        using var editor = await EditorSession.OpenAsync(shared.Site, "try-facts", Stages);
        await editor.ClickAsync("add-condition:1");
        await editor.ClickAsync("add-condition:2", ("when-source-1", "/time/hour"), ("when-op-1", "ge"), ("when-value-1", "18"));
        await editor.ClickAsync("review", ("when-source-2", "/initiator/groups"), ("when-op-2", "notContains"), ("when-value-2", "leads"));
        editor.Text.ShouldContain("Time zone:");
        (string Time, string Groups, string Result)[] cases =
        [
            ("2027-03-28T02:30", "", "Enter a time that exists"),
            ("0001-01-01T00:00", "", "Enter a time that exists"),
            ("2027-03-29T17:59", "dev", "Late Doesn't apply.*Second Asked"),
            ("2027-03-29T18:00", "dev, leads", "Late Asked.*Second Doesn't apply"),
        ];

        foreach (var (time, groups, result) in cases)
        {
            await editor.ClickAsync(
                "try-context", ("timeZone", "Europe/Berlin"), ("try-time", time), ("try-initiator", "lea"), ("try-groups", groups));
            editor.Text.ShouldMatch(result);
        }

        await editor.ClickAsync("keep-example");
        editor.ValueOf("document")!.ShouldContain("2027-03-29T18:00:00+02:00");
        await editor.SaveAsync();
        await editor.ShouldHaveStoredAsync("timeZone", "'Europe/Berlin'");
    }

    [Fact]
    public async Task Sample_claims_are_tried_and_stay_in_the_form()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "try-claims", "'autoApprove':{'claim':'/ref','op':'eq','value':'a'}");
        (string Claims, string Result)[] cases =
        [
            ("""{"ref":"a"}""", "approved automatically.*is met because verified claim ref is \"a\""),
            ("""{"ref":"<b>"}""", "People would be asked.*verified claim ref \\(\"<b>\"\\) is not \"a\""),
            ("", "People would be asked.*the request has no verified claims"),
            ("[1]", "The sample claims must be a JSON object"),
            ("""{"ref":1e999}""", "The sample claims must be a JSON object"),
        ];

        foreach (var (claims, result) in cases)
        {
            await editor.ClickAsync("try-context", ("try-context", """{"ref":"a"}"""), ("try-claims", claims));
            editor.Text.ShouldMatch(result);
            editor.ValueOf("try-claims").ShouldBe(claims);
        }
    }

    [Fact]
    public async Task Context_that_violates_an_enforced_form_shows_the_error_of_the_create()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "try-form", "'form':[{'name':'db','type':'choice','choices':['a']}]");

        await editor.ClickAsync("try-context", ("enforceForm", "true"), ("try-context", """{"db":"A"}"""));

        editor.Text.ShouldMatch("would be refused.*db: Must be one of: a");
    }

    [Fact]
    public async Task Review_gives_no_total_for_a_change_of_requesters()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "try-total", "'approvers':['user:sue']");
        using var rita = await shared.Site.SignedInAsync("try-total@company.com", "requester");
        (await rita.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Refund" })).Status.ShouldBe(201);

        await editor.ClickAsync("review");
        editor.Text.ShouldContain("0 of 1 past request");

        await editor.ClickAsync("review", ("requesters", "service:other"));
        editor.Text.ShouldContain("This version changes who can request.");
        editor.Text.ShouldNotContain("of 1 past request");
    }

    [Fact]
    public async Task Rejected_request_is_offered_and_replayed_after_many_automatic_approvals()
    {
        const string Members = "'approvers':['user:sue@company.com'],'autoApprove':{'path':'/amount','op':'lt','value':10}";
        using var editor = await EditorSession.OpenAsync(shared.Site, "try-kinds", Members);
        using var rita = await shared.Site.SignedInAsync("try-kinds@company.com", "requester");
        using var sue = await shared.Site.SignedInAsync("sue@company.com", "approver");
        var created = await rita.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Large", context = new { amount = 40 } });
        var id = created.Json.GetProperty("id").GetString()!;
        (await sue.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/reject", new { reason = "Fraud" })).Status.ShouldBe(200);
        var small = new { title = "Small", context = new { amount = 1 } };
        for (var count = 0; count < 15; count++)
            (await rita.CallAsync(HttpMethod.Post, "/api/approvals", small)).Status.ShouldBe(201);

        await editor.ReloadAsync();
        editor.Page.Text.ShouldContain($"value=\"{id}\"");
        await editor.ClickAsync("review");
        editor.Text.ShouldContain("0 of 16 past requests");
        editor.Text.ShouldNotContain("Only a sample");
    }

    [Fact]
    public async Task Review_names_only_the_changed_fields_that_the_replay_does_not_fully_simulate()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "try-replay", "'approvers':['user:sue']");
        using var rita = await shared.Site.SignedInAsync("try-replay@company.com", "requester");
        (await rita.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Refund" })).Status.ShouldBe(201);

        await editor.ClickAsync("review", ("approvers-0", "sam"));
        editor.Text.ShouldNotContain("fully simulated");
        await editor.ClickAsync("review", ("allowSelfApproval", "true"));
        editor.Text.ShouldContain("aren't fully simulated: allowSelfApproval.");
    }

    [Fact]
    public async Task Form_can_require_an_initiator()
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "needs-initiator", "'approvers':['user:sue']");
        await editor.SaveAsync(("requireInitiator", "true"));
        await editor.ShouldHaveStoredAsync("requireInitiator", "true");
    }

    [Theory]
    [InlineData("5", "300000")]
    [InlineData("", "null")]
    public async Task Form_can_change_and_remove_the_sign_in_limit(string minutes, string stored)
    {
        using var editor = await EditorSession.OpenAsync(shared.Site, "age-" + stored, "'approvers':['user:sue'],'maxSignInAgeMs':60000");
        await editor.SaveAsync(("signInMinutes", minutes));
        await editor.ShouldHaveStoredAsync("maxSignInAgeMs", stored);
    }

    [Fact]
    public async Task Past_request_is_tried_with_its_requester_and_without_showing_its_secrets()
    {
        const string Secret = "aHVudGVyMg==";
        const string Stages = "'stages':[{'rules':[{'from':['user:sue']}]},"
            + "{'when':{'path':'/manifest/data/password','op':'eq','value':'x'},'rules':[{'from':['user:cfo']}]}]";
        using var editor = await EditorSession.OpenAsync(shared.Site, "try-past", Stages);
        using var other = await EditorSession.OpenAsync(shared.Site, "try-other", Stages);
        using var rita = await shared.Site.SignedInAsync("try-past@company.com", "requester");
        var manifest = new { apiVersion = "v1", kind = "Secret", metadata = new { name = "db" }, data = new { password = Secret } };
        var created = await rita.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Rotate", context = new { manifest } });
        var id = created.Json.GetProperty("id").GetString()!;
        await editor.ReloadAsync();
        editor.ValueOf("try-request").ShouldBe(id);

        await editor.ClickAsync("try-request");
        editor.Text.ShouldMatch("Stage 2 Doesn't apply.*masked secret");
        editor.Text.ShouldNotContain(Secret);

        await editor.ClickAsync("try-request", ("approvers-0", "try-past@company.com"));
        editor.Text.ShouldMatch("would be refused.*not enough approvers");

        await other.ClickAsync("try-request", ("try-request", id));
        other.Text.ShouldContain("This request isn't available.");
    }
}
