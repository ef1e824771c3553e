using System.Net;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Review;

/// <summary>The page of one approval, and the confirmation before a vote.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class ReviewTests(SharedBrowserTestHost shared)
{
    private readonly BrowserTestHost site = shared.Site;

    [MatrixTheory]
    [InlineData("12,5")]
    [InlineData("1,250")]
    [InlineData("1 250")]
    [InlineData("Infinity")]
    public async Task Number_that_can_be_misread_is_refused_at_its_field(string typed)
    {
        using var ann = await site.SignedInAsync("ann-number@company.com", "approver");
        var id = await AskAsync(new { title = "Pay", approvers = new[] { "user:ann-number@company.com" }, inputs = new[] { new { name = "amount", type = "number" } } });
        var refused = await VoteAsync(ann, id, ("input.amount", typed));
        refused.Status.ShouldBe(422);
        refused.Text.ShouldContain("Must be a number, such as 12.5.");
        FormFields.Of(refused.Text, $"/approvals/{id}/approve").ShouldContain(("input.amount", typed), "what was typed stays");
        (await VoteAsync(ann, id, ("input.amount", "12.5"))).Status.ShouldBe(303);
        var vote = (await ann.GetAsync("/api/approvals/" + id)).Json.GetProperty("votes")[0];
        vote.GetProperty("inputs").GetRawText().ShouldBe("""{"amount":12.5}""");
    }

    [Fact]
    public async Task Decision_on_a_page_about_an_earlier_stage_is_asked_again_with_what_has_changed()
    {
        using var ann = await site.SignedInAsync("ann-stage@company.com", "approver");
        using var bob = await site.SignedInAsync("bob-stage@company.com", "approver");
        var id = await AskAsync(TwoStages("user:ann-stage@company.com", "user:bob-stage@company.com"));
        var form = FormFields.Of((await ann.GetAsync("/approvals/" + id)).Text, $"/approvals/{id}/decide");
        (await bob.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
        var asked = await SendAsync(ann, $"/approvals/{id}/decide", [.. form, ("verdict", "approve")]);
        asked.Status.ShouldBe(412);
        WebUtility.HtmlDecode(asked.Text).ShouldContain("The request has moved to stage “second” (2 of 2).");
        (await SendAsync(ann, $"/approvals/{id}/approve", [.. FormFields.Of(asked.Text, $"/approvals/{id}/approve")])).Status.ShouldBe(303);
        (await ann.GetAsync("/api/approvals/" + id)).Json.GetProperty("status").GetString().ShouldBe("approved");
    }

    [Fact]
    public async Task Approval_that_would_end_the_request_as_rejected_is_announced_before_it_is_confirmed()
    {
        const string Warning = "Approving now would cause this request to be rejected: a later stage also needs your vote";
        using var ann = await site.SignedInAsync("ann-twice@company.com", "approver");
        var id = await AskAsync(TwoStages("user:ann-twice@company.com", "user:bob-twice@company.com"));
        foreach (var path in new[] { $"/approvals/{id}", $"/approvals/{id}/approve", $"/embed/cards/{id}" })
            (await ann.GetAsync(path)).Text.ShouldContain(Warning, customMessage: path);
        (await ann.GetAsync($"/approvals/{id}/reject")).Text.ShouldNotContain(Warning);
        var batch = await SendAsync(ann, "/approvals/batch", await ann.FormTokenAsync("/"), ("verdict", "approve"), ("ids", id + ":1"));
        batch.Text.ShouldContain(Warning);

        (await VoteAsync(ann, id)).Status.ShouldBe(303);
        var decision = (await ann.GetAsync("/api/approvals/" + id)).Json.GetProperty("decision");
        decision.GetProperty("outcome").GetString().ShouldBe("rejected");
        decision.GetProperty("cause").GetString().ShouldBe("unreachable");
    }

    [Fact]
    public async Task Values_that_an_approver_filled_in_stand_with_the_vote_and_in_the_timeline()
    {
        using var ann = await site.SignedInAsync("ann-filled@company.com", "approver");
        var id = await AskAsync(new
        {
            title = "Deploy",
            approvers = new[] { "user:ann-filled@company.com", "user:bob-filled@company.com" },
            requireMinApprovers = 2,
            inputs = new object[]
            {
                new { name = "ticket", label = "Change ticket", type = "string" }, new { name = "amount", type = "number" }, new { name = "remark", type = "string" },
            },
        });
        (await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve", new { inputs = new { ticket = "CHG-17", amount = 12.5 } })).Status.ShouldBe(200);
        const string Filled = "Change ticket: CHG-17\namount: 12.5";
        var page = WebUtility.HtmlDecode((await ann.GetAsync("/approvals/" + id)).Text);
        page.Split(Filled).Length.ShouldBe(2, "once, with the vote");
        page.ShouldNotContain("remark: ");
        WebUtility.HtmlDecode((await ann.GetAsync($"/approvals/{id}/timeline")).Text).ShouldContain(Filled);
    }

    /// <summary>Without an element of its own, a name that is written from right to left would take the number behind it to its other side.</summary>
    [Fact]
    public async Task Sentence_with_names_is_separated_from_the_time_behind_it()
    {
        const string Sara = "\u05e9\u05e8\u05d4";
        using var sara = await site.SignedInAsync(Sara + "@company.com", "approver");
        var id = await AskAsync(new { title = "Deploy", approvers = new[] { $"user:{Sara}@company.com" } });
        (await sara.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
        var page = WebUtility.HtmlDecode((await sara.GetAsync("/approvals/" + id)).Text);
        page.ShouldMatch($"Approved by <span[^>]*><bdi[^>]*>{Sara}</bdi></span>, <time");
        var timeline = WebUtility.HtmlDecode((await sara.GetAsync($"/approvals/{id}/timeline")).Text);
        timeline.ShouldMatch($@"<bdi[^>]*>{Sara}</bdi></span> approved\s*<span");
    }

    [Fact]
    public async Task Times_stay_in_the_time_zone_of_the_person_when_a_form_is_refused()
    {
        using var ann = await site.SignedInAsync("ann-zone@company.com", "approver");
        (await ann.CallAsync(HttpMethod.Put, "/api/preferences", new { timeZone = "Asia/Kolkata" })).Status.ShouldBe(200);
        var id = await AskAsync(new { title = "Deploy", approvers = new[] { "user:ann-zone@company.com" } });
        var page = (await ann.GetAsync("/approvals/" + id)).Text;
        var refused = await SendAsync(ann, $"/approvals/{id}/comment", [.. FormFields.Of(page, $"/approvals/{id}/comment")]);
        refused.Status.ShouldBe(422, "the comment is empty");
        foreach (var html in new[] { page, refused.Text })
        {
            var shown = WebUtility.HtmlDecode(html);
            shown.ShouldContain("data-zone=\"Asia/Kolkata\"");
            shown.ShouldContain(" UTC+5:30");
            shown.ShouldNotContain(" UTC<");
        }
    }

    [MatrixTheory(2)]
    [InlineData("approve", "input.ticket")]
    [InlineData("approve", "INPUT.Ticket")]
    [InlineData("approve", "comment")]
    [InlineData("reject", "comment")]
    [InlineData("comment", "text")]
    [InlineData("batch", "reason")]
    public async Task Form_with_a_repeated_field_is_refused_and_shows_what_was_typed(string action, string field)
    {
        using var ann = await site.SignedInAsync("ann-repeat@company.com", "approver");
        var id = await AskAsync(new { title = "Deploy", approvers = new[] { "user:ann-repeat@company.com" }, inputs = new[] { new { name = "ticket", type = "string" } } });
        var refused = await SendAsync(
            ann, action == "batch" ? "/approvals/batch" : $"/approvals/{id}/{action}",
            await ann.FormTokenAsync("/"), ("confirmed", "yes"), ("verdict", "reject"), ("ids", id + ":1"), (field.ToLowerInvariant(), "CHG-4711"), (field, "0815"));
        refused.Status.ShouldBe(400);
        var page = WebUtility.HtmlDecode(refused.Text);
        page.ShouldContain($"The form contains the field “{field}” more than once. No changes were made.");
        page.ShouldContain($"{field}: CHG-4711");
        page.ShouldContain($"{field}: 0815");
        (await ann.GetAsync("/api/approvals/" + id)).Json.GetProperty("version").GetInt32().ShouldBe(1);
    }

    [Theory]
    [InlineData("/views", "name")]
    [InlineData("/settings", "standIn")]
    [InlineData("/sign-in", "name")]
    public async Task Forms_that_cast_no_vote_refuse_a_repeated_field_too(string path, string field)
    {
        using var ann = await site.SignedInAsync("ann-repeat@company.com", "approver");
        var refused = await SendAsync(ann, path, await ann.FormTokenAsync("/"), (field, "one"), (field, "two"));
        refused.Status.ShouldBe(400);
        refused.Text.ShouldContain("more than once");
    }

    [Fact]
    public async Task Inputs_whose_names_differ_only_in_case_get_different_fields()
    {
        using var ann = await site.SignedInAsync("ann-case@company.com", "approver");
        var inputs = new[] { new { name = "id", type = "string", @default = "lower" }, new { name = "ID", type = "string", @default = "upper" } };
        var id = await AskAsync(new { title = "Deploy", approvers = new[] { "user:ann-case@company.com" }, inputs });
        (await VoteAsync(ann, id)).Status.ShouldBe(303);
        (await ann.GetAsync("/api/approvals/" + id)).Json.GetProperty("decision").GetProperty("inputs").GetRawText().ShouldBe("""{"id":"lower","ID":"upper"}""");
    }

    [Fact]
    public async Task Required_boolean_must_be_answered_even_if_it_has_a_default_while_an_unticked_optional_one_is_false()
    {
        using var ann = await site.SignedInAsync("ann-boolean@company.com", "approver");
        object[] inputs = [new { name = "backup", type = "boolean", required = true, @default = "true" }, new { name = "notify", type = "boolean" }];
        var id = await AskAsync(new { title = "Deploy", approvers = new[] { "user:ann-boolean@company.com" }, inputs });
        var refused = await VoteAsync(ann, id);
        refused.Status.ShouldBe(422);
        refused.Text.ShouldContain("This input is required.");
        (await VoteAsync(ann, id, ("input.backup", "false"))).Status.ShouldBe(303);
        (await ann.GetAsync("/api/approvals/" + id)).Json.GetProperty("decision").GetProperty("inputs").GetRawText().ShouldBe("""{"backup":false,"notify":false}""");
    }

    [Fact]
    public async Task Progress_names_the_stage_on_every_page()
    {
        using var ann = await site.SignedInAsync("ann-progress@company.com", "approver");
        using var bob = await site.SignedInAsync("bob-progress@company.com", "approver");
        string[] second = ["user:ann-progress@company.com", "user:cy-progress@company.com"];
        var id = await AskAsync(new
        {
            title = "Deploy in two stages",
            stages = new[]
            {
                new { name = "review", rules = new[] { new { from = new[] { "user:bob-progress@company.com" }, min = 1 } } },
                new { name = "release", rules = new[] { new { from = second, min = 2 } } },
            },
        });
        (await VoteAsync(bob, id)).Status.ShouldBe(303);
        (await bob.GetAsync("/approvals/" + id)).Text.ShouldContain("<bdi>Stage 2 of 2 (release): 0 of 2</bdi> approvals</p>");
        foreach (var path in new[] { $"/approvals/{id}", $"/embed/cards/{id}", "/embed/inbox" })
            (await ann.GetAsync(path)).Text.ShouldContain("Stage 2 of 2 (release): 0 of 2", customMessage: path);
        var inbox = (await ann.GetAsync("/")).Text;
        inbox.ShouldContain(">Stage 2: 0 of 2<");
        inbox.ShouldContain("1 more approval is needed in stage 2 of 2 (release)");
    }

    [Fact]
    public async Task Stage_that_is_named_after_its_group_shows_the_group_once_and_as_a_chip()
    {
        using var olga = await site.SignedInAsync("olga-chip@company.com", "operator");
        var rules = new[] { new { from = new[] { "group:treasury" }, min = 2 } };
        var id = await AskAsync(new { title = "Pay", stages = new[] { new { name = "Treasury", rules } } });

        var page = await olga.GetAsync("/approvals/" + id);

        const string Chip = """<span class="chip"><span class="who-kind" role="img" aria-label="group"></span><bdi[^>]*>treasury<""";
        page.Text.ShouldMatch("<span>Waiting for " + Chip);
        page.Text.ShouldMatch("2 people from " + Chip);
        page.Text.ShouldNotContain("(group)");
    }

    [Theory]
    [InlineData(1, "Waiting for ann-either or bob-either")]
    [InlineData(2, "Waiting for ann-either and bob-either")]
    public async Task Page_says_whether_one_of_the_remaining_approvers_is_enough(int needed, string expected)
    {
        using var ann = await site.SignedInAsync("ann-either@company.com", "approver");
        string[] approvers = ["user:ann-either@company.com", "user:bob-either@company.com"];
        var id = await AskAsync(new { title = "Deploy", approvers, requireMinApprovers = needed });

        (await ann.TextAsync("/approvals/" + id)).ShouldContain(expected);
    }

    [Fact]
    public async Task Automatically_approved_request_shows_no_outstanding_approvals()
    {
        using var ann = await site.SignedInAsync("ann-auto@company.com", "approver");
        var id = await AskAsync(new
        {
            title = "Refund",
            approvers = new[] { "user:ann-auto@company.com" },
            context = new { amount = 5 },
            autoApprove = new { path = "/amount", op = "lt", value = 10 },
        });

        var page = await ann.TextAsync("/approvals/" + id);

        page.ShouldContain("Approved by an auto-approval rule");
        page.ShouldNotContain("Waiting for");
        page.ShouldNotContain("0 of 1");
    }

    [Fact]
    public async Task Timeline_names_the_person_who_cancelled_and_the_channel()
    {
        using var olga = await site.SignedInAsync("olga-cancel@company.com", "operator");
        var id = await AskAsync(new { title = "Deploy", approvers = new[] { "user:ann-cancel@company.com" } });
        (await olga.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/cancel", new { reason = "Not today." })).Status.ShouldBe(200);

        var timeline = await olga.TextAsync($"/approvals/{id}/timeline");
        timeline.ShouldMatch("olga-cancel cancelled the request · [^·]+ via (API|web) Not today");
    }

    private static object TwoStages(string both, string first) => new
    {
        title = "Two stages",
        stages = new[]
        {
            new { name = "first", rules = new[] { new { from = new[] { both, first }, min = 1 } } },
            new { name = "second", rules = new[] { new { from = new[] { both }, min = 1 } } },
        },
    };

    private async Task<string> AskAsync(object body)
    {
        using var ci = await site.SignedInAsync("ci-review@company.com", "requester");
        var asked = await ci.CallAsync(HttpMethod.Post, "/api/approvals", body);
        asked.Status.ShouldBe(201, asked.Text);
        return asked.Json.GetProperty("id").GetString()!;
    }

    /// <summary>Sends the form of the confirmation.</summary>
    private static async Task<BrowserResponse> VoteAsync(BrowserClient person, string id, params (string Name, string Value)[] typed)
    {
        var address = $"/approvals/{id}/approve";
        return await SendAsync(person, address, FormFields.Of((await person.GetAsync(address)).Text, address).With(typed));
    }

    private static Task<BrowserResponse> SendAsync(BrowserClient person, string address, params (string Name, string Value)[] fields) =>
        person.PostFormAsync(address, fields, ("Sec-Fetch-Site", "same-origin"));
}
