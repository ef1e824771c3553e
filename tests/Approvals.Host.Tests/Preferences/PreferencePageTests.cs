using System.Globalization;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Domain.Preferences;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Preferences;

/// <summary>Preferences: the API and the form save every field and return it unchanged.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class PreferencePageTests(SharedBrowserTestHost shared)
{
    private static readonly string[] Channels = ["slack", "email", "in-app", "webhook"];
    private static readonly string[] Zones =
        ["Europe/Berlin", "America/New_York", "Australia/Lord_Howe", "Antarctica/Troll", "Asia/Kathmandu", "Pacific/Kiritimati", "America/Sao_Paulo", "UTC", "Etc/GMT+5", "Africa/Casablanca"];

    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Preferences_from_the_API_are_returned_unchanged_also_after_the_form_is_saved()
    {
        using var ann = await site.SignedInAsync("ann-rounds@company.com");
        foreach (var seed in Enumerable.Range(Rounds.Seed(), Rounds.Of(20)))
        {
            var chance = new Random(seed);
            var wanted = RandomPreferences(chance);
            var written = await ann.CallAsync(HttpMethod.Put, "/api/preferences", wanted);
            written.Status.ShouldBe(200, $"seed {seed}: {wanted} {written.Text}");
            ShouldEqual(written.Json, wanted, seed);
            (await ann.GetAsync("/api/preferences")).Text.ShouldBe(written.Text, $"seed {seed}");
            var sent = await ann.PostFormAsync("/settings", [.. FormFields.Of((await ann.GetAsync("/settings")).Text, "/settings")], ("Sec-Fetch-Site", "same-origin"));
            sent.Status.ShouldBe(303, $"seed {seed}: {wanted} {sent.Text}");
            ShouldEqual((await ann.GetAsync("/api/preferences")).Json, wanted, seed);
        }
    }

    [MatrixTheory(3)]
    // A time zone without quiet hours, and a local time that does not exist because of daylight saving time.
    [InlineData("Europe/Berlin", "2027-03-28T02:30", "2027-04-12T08:00", "2027-03-28T01:30:00.000Z", "2027-04-12T06:00:00.000Z", "2027-03-28T03:30", "28 Mar 2027, 02:30 does not exist in Europe/Berlin")]
    [InlineData("America/New_York", "2027-03-14T02:15", "2027-03-20T09:00", "2027-03-14T07:15:00.000Z", "2027-03-20T13:00:00.000Z", "2027-03-14T03:15", "14 Mar 2027, 02:15 does not exist in America/New_York")]
    [InlineData("Australia/Lord_Howe", "2027-10-03T02:10", "2027-10-09T09:00", "2027-10-02T15:40:00.000Z", "2027-10-08T22:00:00.000Z", "2027-10-03T02:40", "3 Oct 2027, 02:10 does not exist in Australia/Lord_Howe")]
    // A local time that occurs twice: the absence begins at the first one, or ends at the second one.
    [InlineData("Europe/Berlin", "2027-10-31T02:30", "2027-11-02T08:00", "2027-10-31T00:30:00.000Z", "2027-11-02T07:00:00.000Z", "2027-10-31T02:30", "occurs twice in Europe/Berlin")]
    [InlineData("America/New_York", "2027-11-07T01:30", "2027-11-08T08:00", "2027-11-07T05:30:00.000Z", "2027-11-08T13:00:00.000Z", "2027-11-07T01:30", "the first occurrence")]
    [InlineData("", "2027-03-28T02:30", "2027-10-31T02:30", "2027-03-28T02:30:00.000Z", "2027-10-31T02:30:00.000Z", "2027-03-28T02:30", "Times are in UTC")]
    [InlineData("Asia/Kolkata", "2027-01-01T00:00", "2027-01-02T00:00", "2026-12-31T18:30:00.000Z", "2027-01-01T18:30:00.000Z", "2027-01-01T00:00", "Times are in Asia/Kolkata")]
    [InlineData("Pacific/Kiritimati", "2027-01-01T00:00", "2027-01-02T00:00", "2026-12-31T10:00:00.000Z", "2027-01-01T10:00:00.000Z", "2027-01-01T00:00", "Times are in Pacific/Kiritimati")]
    [InlineData("Europe/Berlin", "2019-07-01T08:00", "2019-07-15T08:00", "2019-07-01T06:00:00.000Z", "2019-07-15T06:00:00.000Z", "2019-07-01T08:00", "This out-of-office period has ended.")]
    [InlineData("Europe/Berlin", "2099-07-01T08:00", "2099-07-15T08:00", "2099-07-01T06:00:00.000Z", "2099-07-15T06:00:00.000Z", "2099-07-01T08:00", "Check that the year is correct.")]
    [InlineData("Europe/Berlin", "2027-07-01T08:00", "9999-12-31T23:59", "2027-07-01T06:00:00.000Z", "9999-12-31T22:59:00.000Z", "2027-07-01T08:00", "Check that the year is correct.")]
    public async Task OutOfOffice_times_are_read_in_the_time_zone_of_the_person(string zone, string from, string to, string keptFrom, string keptTo, string shownFrom, string says)
    {
        using var ann = await site.SignedInAsync("ann-away@company.com");
        // The delegate must exist, because today can be within the period, and the form then asks about an unknown name.
        using var dan = await site.SignedInAsync("dan-away@company.com");
        var saved = await SaveAsync(
            ann, ("timeZone", zone), ("awayFrom", from), ("awayTo", to), ("standIn", "dan-away@company.com"), ("awayFromAt", ""),
            ("awayToAt", ""));
        saved.Status.ShouldBe(303, saved.Text);
        var kept = (await ann.GetAsync("/api/preferences")).Json;
        kept.GetProperty("timeZone").GetString().ShouldBe(zone.Length == 0 ? null : zone);
        kept.GetProperty("quietHours").ValueKind.ShouldBe(JsonValueKind.Null);
        kept.GetProperty("outOfOffice").GetProperty("from").GetString().ShouldBe(keptFrom);
        kept.GetProperty("outOfOffice").GetProperty("to").GetString().ShouldBe(keptTo);
        var page = await ann.GetAsync(saved.Header("Location")!);
        var fields = FormFields.Of(page.Text, "/settings");
        fields.ShouldContain(("timeZone", zone));
        fields.ShouldContain(("awayFrom", shownFrom));
        WebUtility.HtmlDecode(page.Text).ShouldContain(says);
        // Saving the unchanged form again changes nothing.
        (await ann.PostFormAsync("/settings", [.. fields], ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(303);
        (await ann.GetAsync("/api/preferences")).Json.GetRawText().ShouldBe(kept.GetRawText());
    }

    /// <summary>With a night of the coming months, because the page says other things of an absence that is over or a year away.</summary>
    [Fact]
    public Task OutOfOffice_ends_at_the_second_of_two_equal_local_times()
    {
        var (zone, end) = (
            from day in Enumerable.Range(3, 300)
            from name in (string[])["Europe/Berlin", "Australia/Sydney"]
            select (Zone: TimeZoneInfo.FindSystemTimeZoneById(name), End: TimeProvider.System.GetUtcNow().Date.AddDays(day).AddHours(2.5))).First(night => night.Zone.IsAmbiguousTime(night.End));
        var start = end.AddDays(-1);
        return OutOfOffice_times_are_read_in_the_time_zone_of_the_person(
            zone.Id, Local(start), Local(end), Local(start - zone.GetUtcOffset(start)) + ":00.000Z", Local(end - zone.BaseUtcOffset) + ":00.000Z", Local(start), "the second occurrence");

        static string Local(DateTime time) => time.ToString("yyyy-MM-ddTHH:mm", System.Globalization.CultureInfo.InvariantCulture);
    }

    [MatrixTheory(3, CiCases = 8)]
    [InlineData("timeZone", "europe/berlin", "Did you mean Europe/Berlin?")]
    [InlineData("timeZone", "Berlin", "Did you mean Europe/Berlin?")]
    [InlineData("timeZone", "W. Europe Standard Time", "Did you mean Europe/Berlin?")]
    [InlineData("timeZone", "Middle/Earth", "Must be a time zone")]
    [InlineData("timeZone", "+01:00", "Must be a time zone")]
    [InlineData("timeZone", "../../etc/passwd", "Must be a time zone")]
    [InlineData("quietZone", "Europe/Nowhere", "Must be a time zone")]
    [InlineData("quietFrom", "", "Must be a time of day, such as 22:00.")]
    [InlineData("quietTo", "25:00", "Must be a time of day, such as 07:00.")]
    [InlineData("quietTo", "22:00", "Must be different from")]
    [InlineData("awayFrom", "", "Must be a date and time.")]
    [InlineData("awayFrom", "12027-07-01T08:00", "Must be a date and time.")]
    [InlineData("awayFrom", "next week", "Must be a date and time.")]
    [InlineData("awayFrom", "2027-02-29T08:00", "Must be a date and time.")]
    [InlineData("awayTo", "", "Must be a date and time after the start.")]
    [InlineData("awayTo", "2027-07-01T08:00", "Must be a date and time after the start.")]
    [InlineData("awayTo", "2027-06-30T08:00", "Must be a date and time after the start.")]
    [InlineData("awayTo", "1999-01-01T00:00", "Must be a date and time after the start.")]
    [InlineData("standIn", "", "Enter one person's email address.")]
    [InlineData("standIn", "group:ops", "Enter one person's email address.")]
    [InlineData("standIn", "Service:CI", "Enter one person's email address.")]
    [InlineData("standIn", "zoë@company.com", "cannot be your own delegate")]
    [InlineData("standIn", "ZOË@Company.com", "cannot be your own delegate")]
    [InlineData("standIn", "zoe\u0308@company.com", "cannot be your own delegate")]
    [InlineData("standIn", "user:Zoë@company.com", "cannot be your own delegate")]
    [InlineData("standIn", "USER:ZOE\u0308@COMPANY.COM", "cannot be your own delegate")]
    public async Task Invalid_preference_is_marked_at_its_field_and_nothing_is_saved(string field, string value, string message)
    {
        using var zoe = await site.SignedInAsync("zoë@company.com");
        var before = (await zoe.GetAsync("/api/preferences")).Text;
        (string Name, string Value)[] good =
        [
            ("timeZone", "Europe/Berlin"), ("quietFrom", "22:00"), ("quietTo", "07:00"), ("quietZone", ""),
            ("awayFrom", "2027-07-01T08:00"), ("awayTo", "2027-07-15T08:00"), ("awayFromAt", ""), ("awayToAt", ""), ("standIn", "bob@company.com"),
        ];
        var answer = await SaveAsync(zoe, [.. good.Where(other => other.Name != field), (field, value)]);
        answer.Status.ShouldBe(422);
        answer.Text.ShouldMatch($"aria-describedby=\"{field}-error( {field}-hint)?\"");
        WebUtility.HtmlDecode(answer.Text).ShouldContain(message);
        answer.VisibleText().ShouldContain("Your settings weren't saved");
        FormFields.Of(answer.Text, "/settings").ShouldContain((field, value), "what was typed stays");
        (await zoe.GetAsync("/api/preferences")).Text.ShouldBe(before);
    }

    [Theory]
    [InlineData("user:zoë@company.com")]
    [InlineData("USER:ZOË@COMPANY.COM")]
    [InlineData("user:zoe\u0308@company.com")]
    public async Task OutOfOffice_delegate_cannot_be_the_person_itself_in_any_spelling(string self)
    {
        using var zoe = await site.SignedInAsync("zoë@company.com");
        var answer = await zoe.CallAsync(HttpMethod.Put, "/api/preferences", new { outOfOffice = new { from = "2027-07-01T08:00:00Z", to = "2027-07-15T08:00:00Z", @delegate = self } });
        answer.Status.ShouldBe(400, answer.Text);
        answer.Json.GetProperty("errors").EnumerateObject().Select(error => error.Name).ShouldBe(["outOfOffice.delegate"]);
    }

    [Fact]
    public async Task Channels_are_chosen_for_each_event_type_and_the_page_shows_a_summary()
    {
        using var tom = await site.SignedInAsync("tom-table@company.com");
        var fields = FormFields.Of((await tom.GetAsync("/settings")).Text, "/settings");
        fields.Where(field => field.Name == "kinds").Select(field => field.Value).ShouldBe(PersonalPreferences.Events.Keys, ignoreOrder: true);
        fields.Count(field => field.Name.StartsWith("asked.", StringComparison.Ordinal)).ShouldBe(PersonalPreferences.Events.Count);
        var saved = await tom.PostFormAsync(
            "/settings",
            [.. fields.Where(field => field.Name is not ("asked.decided" or "asked.commented" or "preset")), ("preset", "own"), ("channels.decided", "email"), ("channels.decided", "in-app")],
            ("Sec-Fetch-Site", "same-origin"));
        saved.Status.ShouldBe(303, saved.Text);
        (await tom.GetAsync("/api/preferences")).Json.GetProperty("channels").GetRawText().ShouldBe("""{"commented":[],"decided":["email","in-app"]}""");
        (await tom.GetAsync("/settings")).Text.ShouldContain("Custom settings: New comment: off. Decided: Email and In-app. All other notifications use the channels specified by each request.");
    }

    [MatrixTheory]
    [InlineData("asked", null)]
    [InlineData("needed", """{"commented":[],"delegationRevoked":[],"voteCast":[],"voteRetracted":[]}""")]
    [InlineData("here", null)]
    public async Task Preset_chooses_the_channels_of_all_events_and_is_found_again(string preset, string? channels)
    {
        using var pia = await site.SignedInAsync($"pia-{preset}@company.com");
        (await SaveAsync(pia, ("preset", preset), ("timeZone", ""))).Status.ShouldBe(303);
        FormFields.Of((await pia.GetAsync("/settings")).Text, "/settings").ShouldContain(("preset", preset));
        var stored = (await pia.GetAsync("/api/preferences")).Json.GetProperty("channels");
        if (preset == "here")
            stored.EnumerateObject().Select(kind => (kind.Name, kind.Value.GetRawText())).ShouldBe(PersonalPreferences.Events.Keys.Select(kind => (kind, """["in-app"]""")), ignoreOrder: true);
        else if (channels is null)
            stored.ValueKind.ShouldBe(JsonValueKind.Null);
        else
            JsonNode.DeepEquals(JsonNode.Parse(stored.GetRawText()), JsonNode.Parse(channels)).ShouldBeTrue(stored.GetRawText());
    }

    [Fact]
    public async Task Time_zone_of_the_device_is_suggested_and_used_until_another_is_saved()
    {
        using var dee = await site.SignedInAsync("dee-zone@company.com");
        dee.Cookies.Add(site.Url, new Cookie("approvals-zone", "Asia/Kolkata"));
        FormFields.Of((await dee.GetAsync("/settings")).Text, "/settings").ShouldContain(("timeZone", "Asia/Kolkata"));
        (await dee.GetAsync("/api/preferences")).Json.GetProperty("timeZone").ValueKind.ShouldBe(JsonValueKind.Null);
        (await dee.GetAsync("/history?from=2027-01-02")).Text.ShouldContain("from=2027-01-01T18%3A30%3A00.000Z");
        (await SaveAsync(dee, ("timeZone", "Europe/Berlin"))).Status.ShouldBe(303);
        (await dee.GetAsync("/history?from=2027-01-02")).Text.ShouldContain("from=2027-01-01T23%3A00%3A00.000Z");
    }

    [Fact]
    public async Task First_form_saves_the_time_zone_of_the_device_for_emails()
    {
        using var kim = await site.SignedInAsync("kim-zone@company.com");
        var fields = FormFields.Of((await kim.GetAsync("/settings")).Text, "/settings");
        foreach (var device in (string[])["Asia/Tokyo", "Europe/Paris"])
        {
            kim.Cookies.Add(site.Url, new Cookie("approvals-zone", device));

            await kim.PostFormAsync(
                "/notifications/read-all", [.. fields.DistinctBy(field => field.Name)], ("Sec-Fetch-Site", "same-origin"));

            (await kim.GetAsync("/api/preferences")).Json.GetProperty("timeZone").GetString().ShouldBe("Asia/Tokyo");
        }
    }

    [Fact]
    public async Task Automatically_saved_time_zone_is_no_conflict()
    {
        using var fay = await site.SignedInAsync("fay-zone@company.com");
        fay.Cookies.Add(site.Url, new Cookie("approvals-zone", "Asia/Tokyo"));
        var opened = FormFields.Of((await fay.GetAsync("/settings")).Text, "/settings");
        await fay.PostFormAsync("/notifications/read-all", [.. opened.DistinctBy(field => field.Name)], ("Sec-Fetch-Site", "same-origin"));
        var absence = opened.With(("awayFrom", "2099-07-01T08:00"), ("awayTo", "2099-07-15T08:00"), ("standIn", "bob@company.com"));

        (await fay.PostFormAsync("/settings", absence, ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(303);
    }

    [Fact]
    public async Task Settings_that_were_changed_in_another_tab_are_replaced_only_after_the_page_has_said_so()
    {
        using var ivy = await site.SignedInAsync("ivy-tabs@company.com");
        var opened = FormFields.Of((await ivy.GetAsync("/settings")).Text, "/settings");
        (await SaveAsync(ivy, ("awayFrom", "2099-07-01T08:00"), ("awayTo", "2099-07-15T08:00"), ("standIn", "bob@company.com"))).Status.ShouldBe(303);
        var refused = await ivy.PostFormAsync("/settings", opened.With(("timeZone", "Europe/Berlin")), ("Sec-Fetch-Site", "same-origin"));
        refused.Status.ShouldBe(409);
        refused.Text.ShouldContain("they were changed elsewhere");
        (await ivy.GetAsync("/api/preferences")).Json.GetProperty("outOfOffice").GetProperty("delegate").GetString().ShouldBe("user:bob@company.com");
        var again = FormFields.Of(refused.Text, "/settings");
        again.ShouldContain(("timeZone", "Europe/Berlin"), "what was typed stays");
        (await ivy.PostFormAsync("/settings", [.. again], ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(303);
        (await ivy.GetAsync("/api/preferences")).Json.GetProperty("outOfOffice").ValueKind.ShouldBe(JsonValueKind.Null);
    }

    [Fact]
    public async Task Settings_that_are_sent_twice_are_saved()
    {
        using var ivy = await site.SignedInAsync("ivy-twice@company.com");
        var sent = FormFields.Of((await ivy.GetAsync("/settings")).Text, "/settings")
            .With(("preset", "own"), ("timeZone", "Europe/Berlin"), ("awayFrom", "2099-07-01T08:00"), ("awayTo", "2099-07-15T08:00"), ("standIn", "bob@company.com"))
            .Where(field => field.Name != "asked.decided").Append(("channels.decided", "email")).ToArray();
        for (var times = 0; times < 2; times++)
            (await ivy.PostFormAsync("/settings", sent, ("Sec-Fetch-Site", "same-origin"))).Status.ShouldBe(303);
    }

    [Fact]
    public async Task Preference_form_without_the_channel_table_keeps_the_default_channels()
    {
        using var tom = await site.SignedInAsync("tom-old@company.com");
        (await SaveAsync(tom, ("timeZone", "Europe/Berlin"), ("kinds", "unknown"))).Status.ShouldBe(303);
        (await tom.GetAsync("/api/preferences")).Json.GetProperty("channels").ValueKind.ShouldBe(JsonValueKind.Null);
    }

    [Fact]
    public async Task Time_zones_are_suggested()
    {
        using var tom = await site.SignedInAsync("tom-zones@company.com");
        var page = (await tom.GetAsync("/settings")).Text;
        page.ShouldContain("list=\"zones\"");
        foreach (var zone in Zones.Where(zone => !zone.Contains('+', StringComparison.Ordinal)))
            page.ShouldContain($"<option value=\"{zone}\">");
    }

    [Fact]
    public async Task Delegate_who_never_used_the_service_is_accepted_with_a_warning()
    {
        using var una = await site.SignedInAsync("una-unseen@company.com");
        using var seen = await site.SignedInAsync("seen-unseen@company.com");
        foreach (var (name, warned) in new[] { ("mispelt-unseen@company.com", true), ("seen-unseen@company.com", false) })
        {
            await Eventually.Async(
                async () =>
                {
                    await SaveAsync(una, ("timeZone", ""), ("awayFrom", "2099-07-01T08:00"), ("awayTo", "2099-07-15T08:00"), ("standIn", name), ("awayFromAt", ""), ("awayToAt", ""));
                    return WebUtility.HtmlDecode((await una.GetAsync("/settings")).Text).Contains($"{name} isn't a known user", StringComparison.Ordinal) == warned;
                },
                because: $"{name} is warned of: {warned}");
            var asked = await una.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Handed over", approvers = new[] { "user:una-unseen@company.com" }, allowSelfApproval = true });
            var id = asked.Json.GetProperty("id").GetString();
            (await una.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/delegate", new { to = "user:" + name })).Status.ShouldBe(200);
            var page = WebUtility.HtmlDecode((await una.GetAsync("/approvals/" + id)).Text);
            page.Contains($"{name} isn't a known user", StringComparison.Ordinal).ShouldBe(warned, page);
        }
    }

    [Fact]
    public async Task Unknown_delegate_of_a_current_absence_must_be_confirmed()
    {
        using var ula = await site.SignedInAsync("ula-typo@company.com");
        (string, string)[] absence = [("awayFrom", "2020-07-01T08:00"), ("awayTo", "2099-07-15T08:00"), ("standIn", "typo@company.test")];

        var refused = await SaveAsync(ula, absence);

        refused.Status.ShouldBe(422);
        refused.Text.ShouldContain("name=\"confirmedDelegate\" value=\"typo@company.test\"");
        (await ula.GetAsync("/settings")).Text.ShouldNotContain("typo@company.test");
        (await SaveAsync(ula, [.. absence, ("confirmedDelegate", "typo@company.test")])).Status.ShouldBe(303);
    }

    [Fact]
    public async Task Delegate_suggestions_come_only_from_approvals_that_the_person_may_read()
    {
        using var ci = await site.SignedInAsync("ci-met@company.com", "requester");
        using var mia = await site.SignedInAsync("mia-met@company.com", "approver");
        await ci.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Seen", approvers = new[] { "user:mia-met@company.com", "user:colleague-met@company.com", "group:met" } });
        await ci.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Not seen", approvers = new[] { "user:secret-met@company.com" } });
        var page = (await mia.GetAsync("/suggestions?kind=person&text=&caret=0")).Text;
        page.ShouldContain("data-value=\"colleague-met@company.com\"");
        page.ShouldContain("data-value=\"ci-met@company.com\"");
        page.ShouldNotContain("secret-met");
        page.ShouldNotContain("mia-met@company.com", customMessage: "oneself stands in for nobody");
        page.ShouldNotContain("group:met");
    }

    private static async Task<BrowserResponse> SaveAsync(BrowserClient client, params (string Name, string Value)[] changed) => await client.PostFormAsync(
        "/settings", FormFields.Of((await client.GetAsync("/settings")).Text, "/settings").With(changed), ("Sec-Fetch-Site", "same-origin"));

    /// <summary>Random preferences. Their times have milliseconds, and some are in the hours that daylight saving time skips or repeats.</summary>
    private static JsonObject RandomPreferences(Random chance)
    {
        var wanted = new JsonObject();
        if (chance.Next(2) == 0)
        {
            var kinds = PersonalPreferences.Events.Keys.ToArray();
            chance.Shuffle(kinds);
            var over = new JsonObject();
            foreach (var kind in kinds.Take(chance.Next(1, 5)))
            {
                var ways = Channels.ToArray();
                chance.Shuffle(ways);
                over[kind] = new JsonArray([.. ways.Take(chance.Next(5)).Select(way => (JsonNode)way)]);
            }

            wanted["channels"] = over;
        }

        var zone = chance.Next(4) == 0 ? null : Pick(chance, Zones);
        wanted["timeZone"] = zone;
        if (chance.Next(2) == 0)
        {
            var from = new TimeOnly(chance.Next(24), chance.Next(60));
            wanted["quietHours"] = new JsonObject
            {
                ["from"] = from.ToString("HH:mm", CultureInfo.InvariantCulture),
                ["to"] = from.AddMinutes(chance.Next(1, 1440)).ToString("HH:mm", CultureInfo.InvariantCulture),
                ["timeZone"] = chance.Next(2) == 0 ? zone ?? "UTC" : Pick(chance, Zones),
            };
        }

        if (chance.Next(3) > 0)
        {
            DateTimeOffset[] nights = [new(2027, 3, 28, 0, 0, 0, default), new(2027, 10, 31, 0, 0, 0, default), new(2027, 11, 7, 5, 0, 0, default), new(2020, 1, 1, 0, 0, 0, default)];
            var from = Pick(chance, nights).AddMilliseconds(chance.Next(3 * 3_600_000));
            wanted["outOfOffice"] = new JsonObject
            {
                ["from"] = Text(from),
                ["to"] = Text(from.AddMilliseconds(chance.NextInt64(1, 40_000_000_000))),
                ["delegate"] = Pick(chance, ["user:bob@company.com", "user:group:ops", "user:a:b", "user:straße", "user:user:x"]),
            };
        }

        return wanted;
    }

    private static void ShouldEqual(JsonElement kept, JsonObject wanted, int seed)
    {
        foreach (var name in (string[])["timeZone", "quietHours", "outOfOffice"])
            JsonNode.DeepEquals(JsonNode.Parse(kept.GetProperty(name).GetRawText()), wanted[name]).ShouldBeTrue($"seed {seed}: {name} of {wanted} became {kept}");
        JsonNode.DeepEquals(JsonNode.Parse(kept.GetProperty("channels").GetRawText()), wanted["channels"]).ShouldBeTrue($"seed {seed}: channels of {wanted} became {kept}");
    }

    private static string Text(DateTimeOffset at) => at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);

    private static T Pick<T>(Random chance, T[] among) => among[chance.Next(among.Length)];
}
