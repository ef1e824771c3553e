using System.Net;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Freezes;

/// <summary>Freezes and start times on the pages, without JavaScript.</summary>
[Trait("Tier", "CI")]
public sealed class FreezePageTests : IAsyncLifetime
{
    private LocalSite site = null!;
    private BrowserClient olga = null!;
    private BrowserClient ann = null!;

    public async Task InitializeAsync()
    {
        site = await LocalSite.StartAsync("sqlite");
        olga = await site.JoinAsync("olga@example.com", ["operator", "requester"]);
        ann = await site.JoinAsync("ann@example.com");
    }

    public async Task DisposeAsync()
    {
        olga.Dispose();
        ann.Dispose();
        await site.DisposeAsync();
    }

    [Fact]
    public async Task Held_request_says_what_it_waits_for_until_the_freeze_is_lifted()
    {
        var lift = await FreezeAsync();
        var request = await AskAsync();
        (await ann.TextAsync(request)).ShouldContain("If approved, it stays on hold until the freeze (“Outage <b>”) is lifted.");
        await ApproveAsync(request);

        foreach (var path in (string[])["/", "/history", "/freezes", "/docs/guide"])
            (await ann.TextAsync(path)).ShouldContain("All requests are frozen: Outage <b>", customMessage: path);
        foreach (var path in (string[])[request, "/?tab=all", CardOf(request)])
        {
            var text = await ann.TextAsync(path);
            text.ShouldContain("It has its approvals", customMessage: path);
            text.ShouldNotContain("waiting for any", customMessage: path);
            text.ShouldNotContain("Exempt", customMessage: path);
        }

        (await LocalSite.SubmitAsync(ann, lift)).Status.ShouldBe(403);
        (await ann.GetAsync(lift)).Status.ShouldBe(403);
        (await olga.TextAsync(lift)).ShouldContain("1 request will be released");
        (await LocalSite.FollowAsync(olga, await LocalSite.SubmitAsync(olga, lift))).VisibleText().ShouldContain("Nothing is frozen");
        await Eventually.Async(async () => (await ann.TextAsync(request)).Contains("released from its hold", StringComparison.Ordinal));
        (await ann.TextAsync("/")).ShouldNotContain("frozen");
        (await olga.GetAsync(lift)).Status.ShouldBe(404);
    }

    [Fact]
    public async Task Frozen_approval_stays_approved_and_cannot_start_until_it_is_exempted_with_a_reason()
    {
        var request = await AskAsync();
        await ApproveAsync(request);
        (await olga.TextAsync(request)).ShouldNotContain("Exempt");
        await FreezeAsync();
        var frozen = await olga.TextAsync(request);
        frozen.ShouldContain("New starts under this approval are frozen");
        frozen.ShouldNotContain("On hold");
        var exempt = request + "/exempt";
        var question = await olga.GetAsync(exempt);
        question.VisibleText().ShouldContain("it can start immediately");

        (await olga.SubmitAsync(question, exempt)).Status.ShouldBe(422);
        var page = await LocalSite.FollowAsync(olga, await olga.SubmitAsync(question, exempt, ("reason", "Hotfix")));

        page.VisibleText().ShouldContain("exempted the request from a freeze");
        page.VisibleText().ShouldNotContain("New starts under this approval are frozen");
    }

    [Theory]
    [InlineData("/exempt")]
    [InlineData("/override")]
    public async Task Form_that_bypasses_freezes_lists_every_one_in_full(string form)
    {
        var request = await AskAsync();
        var reasons = Enumerable.Range(1, 5).Select(number => $"{new string('x', 190)} incident {number}").ToList();
        foreach (var reason in reasons)
            (await olga.CallAsync(HttpMethod.Post, "/api/freezes", new { reason })).Status.ShouldBe(201);

        var text = await olga.TextAsync(request + form);

        text.ShouldContain("These 5 freezes apply to the request:");
        reasons.ShouldAllBe(reason => text.Contains(reason, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Exemption_and_lift_warn_about_an_approval_that_is_older_than_a_hotfix()
    {
        await ApproveAsync(await AskAsync());
        var lift = await FreezeAsync();
        var hotfix = await AskAsync();
        var question = await olga.GetAsync(hotfix + "/exempt");
        question.VisibleText().ShouldContain("These older requests can start after this one");
        await olga.SubmitAsync(question, hotfix + "/exempt", ("reason", "Hotfix"));
        await ApproveAsync(hotfix);

        var text = await olga.TextAsync(lift);

        text.ShouldContain("1 request will be released");
        text.ShouldContain("A newer request has bypassed this freeze.");
    }

    [Theory]
    [InlineData("shop", true, true)]
    [InlineData("shop", false, true)]
    [InlineData("blog", true, false)]
    [InlineData("blog", false, false)]
    public async Task Lift_warns_about_a_hotfix_with_the_same_concurrency_under_another_policy(string target, bool isFrozen, bool warns)
    {
        string[] policies = ["deploy", "emergency"];
        foreach (var name in policies)
            await olga.CallAsync(HttpMethod.Put, "/api/policies/" + name, new { approvers = (string[])["user:ann@example.com"] });
        var covered = new { reason = "Outage", policies = isFrozen ? policies : policies[..1] };
        var freeze = (await olga.CallAsync(HttpMethod.Post, "/api/freezes", covered)).Json.GetProperty("id");
        await ApproveAsync(await AskUnderAsync("deploy", "shop"));
        var hotfix = await AskUnderAsync("emergency", target);
        if (isFrozen)
            (await olga.CallAsync(HttpMethod.Post, $"/api{hotfix}/exempt", new { reason = "Hotfix" })).Status.ShouldBe(200);
        await ApproveAsync(hotfix);
        (await olga.CallAsync(HttpMethod.Post, $"/api{hotfix}/start", new { })).Status.ShouldBe(200);

        var text = await olga.TextAsync($"/freezes/{freeze}/lift");

        text.Contains("Releasing this older one may undo it", StringComparison.Ordinal).ShouldBe(warns, text);

        async Task<string> AskUnderAsync(string policy, string concurrency)
        {
            var created = await olga.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Deploy", policy, concurrency });
            return "/approvals/" + created.Json.GetProperty("id").GetString();
        }
    }

    [Fact]
    public async Task Planned_freeze_is_validated_and_created_once_in_the_zone_that_the_form_named()
    {
        await SetZoneAsync(olga, "Europe/Berlin");
        var form = await olga.GetAsync("/freezes/new");
        form.VisibleText().ShouldContain("Start (Europe/Berlin)");
        await SetZoneAsync(olga, "Asia/Tokyo");
        (string Name, string Value, string Error)[] invalid =
        [
            ("from", "2030-03-31T02:30", "does not exist in Europe/Berlin"), ("until", "soon", "Enter a date and a time."),
            ("scope", "only", "Select at least one policy."), ("until", "2020-01-01T00:00", "id=\"until-error\""),
        ];
        foreach (var (name, value, error) in invalid)
            (await olga.SubmitAsync(form, "/freezes", ("reason", "Holiday"), (name, value))).Text.ShouldContain(error);

        (string, string)[] valid = [("reason", "Holiday"), ("from", "2090-12-24T12:00")];
        (await olga.SubmitAsync(form, "/freezes", valid)).Status.ShouldBe(303);
        (await olga.SubmitAsync(form, "/freezes", valid)).Status.ShouldBe(303);

        (await olga.GetAsync("/api/freezes")).Json.GetProperty("items").GetArrayLength().ShouldBe(1);
        (await olga.TextAsync("/freezes")).ShouldContain("Planned All requests 24 Dec 2090, 20:00 UTC+9");
        (await ann.TextAsync("/")).ShouldNotContain("Holiday");
    }

    [Theory]
    [InlineData("only", "Requests under api, web are frozen")]
    [InlineData("except", "All requests except those under api, web are frozen")]
    [InlineData("all", "All requests are frozen")]
    public async Task Freeze_covers_the_chosen_scope(string scope, string banner)
    {
        var policy = new { approvers = (string[])["user:ann@example.com"] };
        foreach (var name in (string[])["api", "web"])
            (await olga.CallAsync(HttpMethod.Put, "/api/policies/" + name, policy)).Status.ShouldBe(201);

        await LocalSite.SubmitAsync(olga, "/freezes", ("reason", "Outage"), ("scope", scope), ("policies", "api"), ("policies", "web"));

        (await ann.TextAsync("/")).ShouldContain(banner);
    }

    [Fact]
    public async Task Form_offers_environments_and_services_once_a_policy_has_an_environment()
    {
        (await olga.TextAsync("/freezes/new")).ShouldNotContain("Only these services");
        var policy = new { approvers = (string[])["user:ann@example.com"], environment = "production" };
        (await olga.CallAsync(HttpMethod.Put, "/api/policies/deploy", policy)).Status.ShouldBe(201);
        (await olga.TextAsync("/freezes/new")).ShouldContain("Only these services");

        var invalid = await LocalSite.SubmitAsync(olga, "/freezes", ("reason", "Outage"), ("services", "a*b"));
        invalid.VisibleText().ShouldContain("A * can only end a name.");
        await LocalSite.SubmitAsync(olga, "/freezes", ("reason", "Outage"), ("environments", "production"), ("services", "shop\r\n<b>"));

        (await ann.TextAsync("/")).ShouldContain("Deployments of shop, <b> in production are frozen");
        (await olga.TextAsync("/freezes")).ShouldContain("No request has named the service shop in production.");
        (await ann.TextAsync("/freezes")).ShouldNotContain("No request has named");
    }

    [Fact]
    public async Task Start_time_is_previewed_and_shown_in_the_zone_of_each_reader()
    {
        const string Address = "/approvals/new";
        var policy = new { requesters = (string[])["user:olga@example.com"], approvers = (string[])["user:ann@example.com"] };
        (await olga.CallAsync(HttpMethod.Put, "/api/policies/night", policy)).Status.ShouldBe(201);
        await SetZoneAsync(olga, "Asia/Tokyo");
        await SetZoneAsync(ann, "Asia/Kolkata");
        var day = FormattableString.Invariant($"{TimeProvider.System.GetUtcNow().AddDays(3):yyyy-MM-dd}");

        var first = await olga.SubmitAsync(await olga.GetAsync(Address), Address, ("title", "Migrate"), ("notBefore", day + "T21:00"));
        var changed = await olga.SubmitAsync(first, Address, ("notBefore", day + "T22:00"));
        changed.VisibleText().ShouldContain("22:00 UTC+9");
        var request = (await olga.SubmitAsync(changed, Address)).Header("Location")!.Split('?')[0];

        (await ann.TextAsync(request)).ShouldContain("18:30 UTC+5:30");
        (await ann.TextAsync(CardOf(request))).ShouldContain("18:30 UTC+5:30");
        await ApproveAsync(request);
        (await olga.TextAsync("/requests")).ShouldMatch(@"On hold .*It has its approvals.*22:00 UTC\+9");
    }

    [Fact]
    public async Task Banner_page_and_API_name_the_end_of_the_freeze_that_follows_without_a_gap()
    {
        await olga.CallAsync(HttpMethod.Post, "/api/freezes", new { reason = "Autumn", until = "2090-12-01T00:00:00Z" });
        var winter = new { reason = "Winter", from = "2090-12-01T00:00:00Z", until = "2091-03-01T00:00:00Z" };
        var planned = (await olga.CallAsync(HttpMethod.Post, "/api/freezes", winter)).Json.GetProperty("id");
        var request = await AskAsync();

        var text = await ann.TextAsync(request);

        text.ShouldContain("All requests are frozen until 1 Mar 2091");
        text.ShouldContain("ends on 1 Mar 2091");
        (await ann.GetAsync("/api" + request)).Json.GetProperty("hold").GetProperty("until").GetDateTimeOffset().Year.ShouldBe(2091);
        var lift = await olga.TextAsync($"/freezes/{planned}/lift");
        lift.ShouldContain("The freeze has not begun.");
        lift.ShouldNotContain("are checked");
    }

    [Fact]
    public async Task Schedule_says_whether_it_freezes_now_and_names_the_field_of_the_editor()
    {
        var policy = new { approvers = (string[])["user:ann@example.com"], validForMs = 3_600_000 };
        await olga.CallAsync(HttpMethod.Put, "/api/policies/deploy", policy);
        var (from, until) = TestFreezes.SpanAround(TimeProvider.System.GetUtcNow());

        (await PageOfAsync(from, until)).ShouldContain("This freezes requests under deploy now, until ");
        var planned = await PageOfAsync(until, from);
        planned.ShouldNotContain("This freezes");
        planned.ShouldContain("raise “Approval is valid for”");

        async Task<string> PageOfAsync(string? start, string? end)
        {
            object[] weekly = [new { from = start, until = end }];
            var schedule = new { reason = "Weekend", policies = (string[])["deploy"], timeZone = "UTC", weekly };
            var created = await olga.CallAsync(HttpMethod.Post, "/api/freeze-schedules", schedule);
            return await olga.TextAsync($"/freezes/schedules/{created.Json.GetProperty("id")}");
        }
    }

    [Fact]
    public async Task Weekly_freeze_is_saved_only_after_its_length_and_next_occurrence_were_shown()
    {
        olga.Cookies.Add(site.Host.Url, new Cookie("approvals-zone", "Asia/Calcutta"));
        var form = await olga.GetAsync("/freezes/new");
        (string, string)[] evening =
            [("reason", "Evening"), ("repeat", "weekly"), ("fromTime", "18:00"), ("untilDay", "Friday"), ("untilTime", "00:00")];
        (await olga.SubmitAsync(form, "/freezes", evening.With(("untilTime", "")))).VisibleText().ShouldContain("Enter a time.");

        var mistake = await olga.SubmitAsync(form, "/freezes", evening);
        var corrected = await olga.SubmitAsync(mistake, "/freezes", ("repeat", "weekly"), ("untilDay", "Saturday"));

        mistake.VisibleText().ShouldContain("Each freeze lasts 6 days 6 h");
        corrected.VisibleText().ShouldContain("Each freeze lasts 6 h");
        corrected.VisibleText().ShouldMatch(@"Next occurrence: \d+ \w+ \d+, 18:00 UTC\+5:30 to \d+ \w+ \d+, 00:00 UTC\+5:30");
        (await olga.TextAsync("/freezes")).ShouldContain("Nothing is frozen");
        var saved = await LocalSite.FollowAsync(olga, await olga.SubmitAsync(corrected, "/freezes", ("repeat", "weekly")));
        saved.VisibleText().ShouldContain("Friday 18:00 to Saturday 00:00 (Asia/Calcutta)");
    }

    [Theory]
    [InlineData(-2, 2, true)]
    [InlineData(2, 4, false)]
    public async Task Preview_of_a_weekly_freeze_says_whether_it_starts_immediately(int firstDay, int lastDay, bool startsNow)
    {
        var today = TimeProvider.System.GetUtcNow();

        var preview = await olga.SubmitAsync(
            await olga.GetAsync("/freezes/new"), "/freezes", ("reason", "Weekend"), ("repeat", "weekly"),
            ("fromDay", today.AddDays(firstDay).DayOfWeek.ToString()), ("untilDay", today.AddDays(lastDay).DayOfWeek.ToString()));

        preview.Status.ShouldBe(200);
        preview.VisibleText().Contains("Saving starts a freeze immediately", StringComparison.Ordinal).ShouldBe(startsNow);
    }

    [Fact]
    public async Task Single_freeze_warns_operators_if_it_outlasts_a_validity()
    {
        var policy = new { approvers = (string[])["user:ann@example.com"], validForMs = 3_600_000 };
        await olga.CallAsync(HttpMethod.Put, "/api/policies/deploy", policy);

        (await WarningsAsync("2090-01-01T10:00:00Z", "2090-01-01T10:40:00Z")).ShouldBeEmpty();
        (await WarningsAsync("2090-01-01T09:20:00Z", "2090-01-01T10:00:00Z")).ShouldHaveSingleItem()
            .ShouldStartWith("With the freezes that follow it, the freeze lasts 1 h 20 min, which outlasts the validity of deploy (1 h).");
        (await WarningsAsync("2091-01-01T10:00:00Z", "2091-01-03T10:00:00Z")).ShouldHaveSingleItem()
            .ShouldStartWith("The freeze lasts 2 days, which outlasts");
        (await WarningsAsync("2092-01-01T10:00:00Z", null)).ShouldHaveSingleItem()
            .ShouldStartWith("Requests stay frozen until a lift, which can outlast the validity of deploy (1 h).");

        (await olga.TextAsync("/freezes")).ShouldContain("is rejected before the freeze ends");
        (await ann.TextAsync("/freezes")).ShouldNotContain("validity");

        async Task<string[]> WarningsAsync(string from, string? until)
        {
            var started = await olga.CallAsync(HttpMethod.Post, "/api/freezes", new { reason = "Holiday", from, until });
            return [.. started.Json.GetProperty("warnings").EnumerateArray().Select(warning => warning.GetString()!)];
        }
    }

    [Fact]
    public async Task Lift_names_the_overlapping_freeze_that_keeps_requests_on_hold()
    {
        var lift = await FreezeAsync();
        await ApproveAsync(await AskAsync());
        (await olga.TextAsync(lift)).ShouldNotContain("still applies");
        await olga.CallAsync(HttpMethod.Post, "/api/freezes", new { reason = "Audit", until = "2090-12-01T00:00:00Z" });

        var text = await olga.TextAsync(lift);

        text.ShouldContain("No request will be released now.");
        text.ShouldMatch("Another freeze still applies .* Audit All requests 1 Dec 2090, 00:00 UTC");
        var releases = await olga.GetAsync("/api" + lift.Replace("/lift", "/releases", StringComparison.Ordinal));
        releases.Json.GetProperty("note").GetString().ShouldStartWith("Another freeze still holds all requests, until 1 Dec 2090");
    }

    private static string CardOf(string request) => "/embed/cards/" + request["/approvals/".Length..];

    private static async Task SetZoneAsync(BrowserClient user, string timeZone) =>
        (await user.CallAsync(HttpMethod.Put, "/api/preferences", new { timeZone })).Status.ShouldBe(200);

    private async Task<string> AskAsync() => (await site.AskAsync("user:ann@example.com"))["/api".Length..];

    private async Task ApproveAsync(string request) =>
        (await ann.CallAsync(HttpMethod.Post, $"/api{request}/approve", new { })).Status.ShouldBe(200);

    /// <returns>The path of the page that lifts the freeze.</returns>
    private async Task<string> FreezeAsync()
    {
        (await LocalSite.SubmitAsync(olga, "/freezes", ("reason", "Outage <b>"))).Status.ShouldBe(303);
        return $"/freezes/{(await olga.GetAsync("/api/freezes")).Json.GetProperty("items")[0].GetProperty("id")}/lift";
    }
}
