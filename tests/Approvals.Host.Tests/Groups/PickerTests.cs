using System.Net;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Approvals.Web.PolicyEditor;

namespace Approvals.Host.Tests.Groups;

/// <summary>The suggestions and warnings of pickers, and the full names on pages, without JavaScript.</summary>
[Trait("Tier", "CI")]
public sealed class PickerTests(PickerSite team) : IClassFixture<PickerSite>
{
    [Theory]
    [InlineData("person", "lee", "Ann Lee ann@example.com", "ann@example.com")]
    [InlineData("principals", "service:ci\nSEC", "security 2 members", "service:ci\ngroup:security")]
    [InlineData("groups", "security, cn", "1 member", "security, \"cn=legal,dc=example\"")]
    [InlineData("groups", "securty", "securty isn't a known group. Did you mean security?", "security")]
    [InlineData("principals", "securty", "securty isn't a known user. Did you mean group:security?", "group:security")]
    [InlineData("principals", "user:security", "security isn't a known user. Did you mean group:security?", "group:security")]
    [InlineData("person", "nan@example.com", "Did you mean ann@example.com?", "ann@example.com")]
    [InlineData("person", "security", "security is a group, but this field takes a user.", null)]
    [InlineData("person", "xavier@example.com", "isn't a known user. Check the spelling.", null)]
    public async Task Operator_gets_options_and_warnings(string kind, string typed, string shown, string? offered)
    {
        var answer = await SuggestAsync(team.Olga, kind, typed);
        answer.VisibleText().ShouldContain(shown);
        WebUtility.HtmlDecode(answer.Text).ShouldContain(offered is null ? "field-note" : $"data-value=\"{offered}\"");
        answer.Text.Contains("data-value", StringComparison.Ordinal).ShouldBe(offered is not null);
    }

    [Theory]
    [InlineData("release", "release is a new group. It's created when you submit this form.")]
    [InlineData("securty", "securty is a new group. Did you mean security?")]
    public async Task Group_that_a_form_creates_gets_a_note_instead_of_a_warning(string group, string note)
    {
        var typing = await team.Olga.GetAsync("/suggestions?kind=groups&createsGroups=true&text=" + group);
        var refused = await LocalSite.SubmitAsync(team.Olga, "/people/invite", ("name", ""), ("groups", group));

        foreach (var answer in new[] { typing, refused })
        {
            answer.VisibleText().ShouldContain(note);
            answer.Text.ShouldContain("field-note neutral");
            answer.Text.ShouldNotMatch("spelling|doubtful");
        }
    }

    [Fact]
    public async Task Address_is_completed_but_never_replaced_by_one_that_contains_it()
    {
        await team.Ann.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Hi", approvers = new[] { "user:jimbob@example.com" } });

        (await SuggestAsync(team.Ann, "person", "jimbob@ex")).Text.ShouldContain("data-choice=\"jimbob@example.com\"");
        foreach (var address in (string[])["bob@example.com", "imbob@example.com"])
            (await SuggestAsync(team.Ann, "person", address)).Text.ShouldNotContain("role=\"option\"", customMessage: address);
    }

    [Fact]
    public async Task No_template_opens_with_a_warning()
    {
        foreach (var template in PolicyTemplate.All)
        {
            var form = await team.Olga.GetAsync("/new-policy?from=" + template.Key);
            var again = await team.Olga.SubmitAsync(form, "/new-policy", ("action", "describe"));

            foreach (var page in new[] { form, again })
                page.VisibleText().ShouldNotMatch("Warning|spelling|isn't a known", template.Key);
        }
    }

    [Fact]
    public async Task Template_whose_group_has_no_members_is_reported_in_the_review_and_after_saving()
    {
        const string Shortage = "needs 1 approval from group:finance, but has no known active members";
        var form = await team.Olga.GetAsync("/new-policy?from=expense");
        form.VisibleText().ShouldContain("The group finance has no members yet.");

        var review = await team.Olga.SubmitAsync(
            form, "/new-policy", ("audience", "listed"), ("requesters", "service:x"), ("action", "review"));

        review.VisibleText().ShouldContain(Shortage);
        review.VisibleText().ShouldNotMatch("spelling|Warning: The group finance");
        (await team.Olga.SubmitAsync(review, "/new-policy", ("action", "save"))).Status.ShouldBe(303);
        (await team.Olga.TextAsync("/policies/expenses/edit")).ShouldContain(Shortage);
    }

    [Fact]
    public async Task Requester_finds_an_unrelated_local_account_only_by_its_whole_full_name()
    {
        (await SuggestAsync(team.Rita, "person", "ann lee")).VisibleText().ShouldContain("ann@example.com");
        (await SuggestAsync(team.Rita, "person", "Lee")).VisibleText().ShouldNotContain("ann@example.com");
    }

    [Fact]
    public async Task Chip_has_a_full_name_only_for_a_user_who_may_be_offered_the_person()
    {
        const string Chips = "/suggestions?kind=principals&text=ann@example.com,user:ann@example.com,security,service:*";
        var answer = await team.Olga.GetAsync(Chips);
        answer.VisibleText().ShouldContain("Ann Lee (ann@example.com)");
        answer.Text.ShouldContain("group:security");
        answer.Text.ShouldContain("service:*");
        (await team.Rita.GetAsync(Chips)).Text.ShouldNotMatch("Ann Lee|group:security");
    }

    [Fact]
    public async Task Suggested_group_has_the_group_icon() =>
        (await SuggestAsync(team.Olga, "principals", "service:ci\nSEC")).Text
            .ShouldMatch("aria-label=\"group\"></span><bdi[^>]*>security<");

    [Theory]
    [InlineData("principals", "")]
    [InlineData("principals", "a")]
    [InlineData("account", "")]
    [InlineData("groups", "securty")]
    [InlineData("person", "nan@example.com")]
    [InlineData("unknown", "\u0001\ufffd:")]
    public async Task Requester_is_offered_no_name_from_the_directory(string kind, string typed)
    {
        var answer = await SuggestAsync(team.Rita, kind, typed);
        answer.Status.ShouldBe(200);
        answer.Text.ShouldNotContain("data-value");
    }

    [Fact]
    public async Task Policy_editor_reads_a_bare_group_name_as_the_group_and_warns_about_a_misspelled_one()
    {
        var editor = await team.Olga.GetAsync("/new-policy");
        var review = await team.Olga.SubmitAsync(
            editor, "/new-policy", ("name", "bare"), ("audience", "unlisted"),
            ("approvers-0", "Security\nsecurty\nann@example.com"), ("action", "review"));
        review.VisibleText().ShouldContain("Ann Lee (ann@example.com)");
        review.VisibleText().ShouldContain("Warning: securty isn't a known user. Did you mean group:security?");

        (await team.Olga.SubmitAsync(review, "/new-policy", ("action", "save"))).Status.ShouldBe(303);
        var saved = (await team.Olga.GetAsync("/api/policies/bare")).Json.GetProperty("approvers");
        saved.EnumerateArray().Select(name => name.GetString()).ShouldBe(["group:security", "user:securty", "user:ann@example.com"]);
    }

    [Fact]
    public async Task New_key_keeps_a_quoted_group_whole_and_warns_about_unknown_names()
    {
        var page = await LocalSite.SubmitAsync(
            team.Olga, "/keys", ("name", "bot"), ("groups", "\"cn=legal,dc=example\", securty"), ("owner", "security"));
        page.VisibleText().ShouldContain("securty isn't a known group. Did you mean security?");
        page.VisibleText().ShouldContain("security is a group, but this field takes a user.");
        (await team.Olga.GetAsync("/api/keys")).Text.ShouldContain("cn=legal,dc=example");
    }

    [Fact]
    public async Task Account_page_points_out_a_group_that_no_one_else_is_in()
    {
        var form = await team.Olga.GetAsync("/people/account?name=ann@example.com");
        var page = await LocalSite.FollowAsync(team.Olga, await team.Olga.SubmitAsync(form, "/people/edit"));
        page.VisibleText().ShouldContain("No one else is in “cn=legal,dc=example” yet.");
        page.VisibleText().ShouldNotContain("spelling");
        page.Text.ShouldMatch("No one else is in <span class=\"chip\"><span [^>]*aria-label=\"group\"");
    }

    [Fact]
    public async Task Full_name_appears_wherever_the_person_does()
    {
        var created = await team.Ann.CallAsync(
            HttpMethod.Post, "/api/approvals", new { title = "Named", approvers = new[] { "user:olga@example.com" } });
        var id = created.Json.GetProperty("id").GetString();
        await Eventually.Async(async () =>
            (await team.Olga.TextAsync("/notifications")).Contains("Ann Lee requested approval", StringComparison.Ordinal));
        string[] pending = ["/", $"/?ids={id}", $"/approvals/{id}/timeline", $"/embed/cards/{id}", "/embed/inbox", "/people"];
        foreach (var path in pending.Append("/groups/members?group=security").Append($"/waiting/alerts?ids={id}"))
            (await team.Olga.TextAsync(path)).ShouldContain("Ann Lee", Case.Sensitive, path);
        (await team.Ann.TextAsync("/settings")).ShouldContain("Your account: AL Ann Lee");

        await team.Olga.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve");
        foreach (var path in (string[])["/history", $"/history?ids={id}"])
            (await team.Olga.TextAsync(path)).ShouldContain("Ann Lee", Case.Sensitive, path);
    }

    [Fact]
    public async Task Browser_alerts_list_only_requests_that_wait_for_the_user_and_respect_quiet_hours()
    {
        var ids = new List<string?>();
        foreach (var (priority, approver) in new[] { ("normal", "ann"), ("critical", "ann"), ("high", "bob") })
        {
            var body = new { title = priority, priority, approvers = new[] { $"user:{approver}@example.com" } };
            var created = await team.Site.CallAsync(LocalSite.Operator, HttpMethod.Post, "/api/approvals", body);
            ids.Add(created.Json.GetProperty("id").GetString());
        }

        (await TitlesAsync(team.Ann)).ShouldBe(["normal", "critical"], ignoreOrder: true);
        (await TitlesAsync(team.Olga)).ShouldBeEmpty();

        var hour = TimeProvider.System.GetUtcNow().Hour;
        var quietHours = new { from = $"{(hour + 22) % 24:00}:00", to = $"{(hour + 3) % 24:00}:00", timeZone = "UTC" };
        (await team.Ann.CallAsync(HttpMethod.Put, "/api/preferences", new { quietHours })).Status.ShouldBe(200);
        (await TitlesAsync(team.Ann)).ShouldBe(["critical"]);

        async Task<IEnumerable<string?>> TitlesAsync(BrowserClient user) =>
            (await user.GetAsync("/waiting/alerts?ids=" + string.Join(',', ids))).Json.EnumerateArray()
                .Select(alert => alert.GetProperty("title").GetString());
    }

    private static Task<BrowserResponse> SuggestAsync(BrowserClient user, string kind, string typed) =>
        user.GetAsync($"/suggestions?kind={kind}&text={Uri.EscapeDataString(typed)}&caret={typed.Length}");
}
