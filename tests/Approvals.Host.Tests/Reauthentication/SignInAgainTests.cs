using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Reauthentication;

/// <summary>A form that needs a recent sign-in asks for one, and then completes with what was typed.</summary>
[Trait("Tier", "CI")]
public sealed class SignInAgainTests
{
    private const string Ann = "ann@example.com";
    private const string Bob = "bob@example.com";
    private const string Text = "Line \"one\" <b>&\nline two";

    private static readonly TimeSpan TooLong = TimeSpan.FromMinutes(11);

    [Fact]
    public async Task Policy_is_saved_after_the_correct_password_and_the_personal_token_keeps_working()
    {
        await using var site = await StartAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        var token = await DeviceClient.SignInAsync(site.Host, ann);
        site.Host.AdvanceClock(TooLong);
        (string, string)[] draft = [("name", "late"), ("json", """{"approvers": ["user:bob@example.com"]}""")];
        (await SubmitAsync(ann, "/new-policy", [.. draft, ("action", "review")])).Status.ShouldBe(200);

        var prompt = await SubmitAsync(ann, "/new-policy", [.. draft, ("action", "save")]);
        prompt.Status.ShouldBe(403);
        prompt.VisibleText().ShouldContain($"needs a recent sign-in as {Ann}");
        (await ann.AnswerPromptAsync(prompt)).Status.ShouldBe(422);
        var wrong = await ann.AnswerPromptAsync(prompt, ("signInPassword", OtherPassword));
        wrong.Status.ShouldBe(401);
        wrong.Text.ShouldNotContain(OtherPassword);
        (await SubmitAsync(ann, "/new-policy", [.. draft, ("action", "save")])).Status.ShouldBe(403);
        (await ann.GetAsync("/api/policies/late")).Status.ShouldBe(404);

        (await ann.SignInAgainAsync(wrong, Password)).Header("Location").ShouldBe("/policies/late?done=saved");
        (await ann.GetAsync("/api/policies/late")).Text.ShouldContain(Bob);
        (await site.CallAsync(token, HttpMethod.Get, "/api/me")).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Prompt_needs_the_form_token_stays_on_this_site_and_never_shows_the_password()
    {
        await using var site = await StartAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["operator"]);
        var proof = ("signInPassword", Password);
        (await ann.PostFormAsync("/sign-in/again", [proof])).Status.ShouldBe(400);
        (await SubmitAsync(ann, "/sign-in/again?resend=true&returnUrl=//other.example", proof)).Header("Location").ShouldBe("/");

        site.Host.AdvanceClock(TooLong);
        var prompt = await SubmitAsync(ann, "/groups", ("name", "night-shift"));
        await SubmitAsync(ann, "/sign-out");
        var signedOut = await ann.AnswerPromptAsync(prompt, proof);
        signedOut.Status.ShouldBe(401);
        signedOut.Text.ShouldContain("night-shift");
        signedOut.Text.ShouldNotContain(Password);
    }

    [Fact]
    public async Task Administration_device_and_out_of_office_forms_ask_and_then_complete()
    {
        await using var site = await StartAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["operator", "approver"]);
        using var bob = await site.JoinAsync(Bob);
        site.Host.AdvanceClock(TooLong);
        var device = await DeviceClient.StartAsync(site.Host, "vote");
        (string Path, int Status, (string, string)[] Fields)[] forms =
        [
            ("/device", 303, [("code", device.UserCode), ("answer", "confirm")]),
            ("/keys", 200, [("name", "nightly"), ("roles", "requester"), ("roles", "auditor"), ("days", "30")]),
            ("/groups", 303, [("name", "ops")]),
            ("/groups/add", 303, [("group", "ops"), ("name", Bob)]),
            ("/people/invite", 303, [("name", "cy@example.com"), ("roles", "approver")]),
            ("/people/logins", 303, [("name", Bob), ("logins", "bob-ci")]),
            ("/people/reset", 303, [("name", Bob)]),
            ("/settings", 303, [("awayFrom", "2090-01-01T00:00"), ("awayTo", "2090-01-08T00:00"), ("standIn", Bob)]),
            ("/people/erase", 200, [("name", Bob), ("reason", "Asked"), ("confirmed", "yes")]),
        ];

        foreach (var (index, (path, status, fields)) in forms.Index())
        {
            site.Host.AdvanceClock(TooLong * (index + 1));
            var prompt = await SubmitAsync(ann, path, fields);
            prompt.Status.ShouldBe(403, path);
            (await ann.SignInAgainAsync(prompt, Password)).Status.ShouldBe(status, path);
        }

        var keys = (await ann.GetAsync("/api/keys")).Json.GetProperty("items").EnumerateArray();
        keys.Single(key => key.GetProperty("name").GetString() == "nightly").GetProperty("roles").GetArrayLength().ShouldBe(2);
    }

    [Fact]
    public async Task Policy_asks_before_approving_delegating_overriding_and_any_vote_of_a_batch()
    {
        await using var site = new LocalSite(BrowserTestHost.StartOn(await PreparedDatabase.OnPostgresAsync()));
        using var bob = await site.Host.SignedInAsync(Bob);
        var plain = (await site.AskAsync("user:" + Ann)).Split('/')[^1];
        var policy = new { approvers = new[] { "user:" + Ann }, maxSignInAgeMs = 300_000 };
        (await site.CallAsync(Operator, HttpMethod.Put, "/api/policies/strict", policy)).Status.ShouldBeLessThan(300);

        foreach (var action in new[] { "batch", "approve", "delegate", "override" })
        {
            var created = await site.CallAsync(Operator, HttpMethod.Post, "/api/approvals", new { title = action, policy = "strict" });
            var id = created.Json.GetProperty("id").GetString();
            // A policy uses the database's clock. Unlike SQLite's, that of PostgreSQL does not move with the node's.
            site.Host.AdvanceClock(TimeSpan.FromMinutes(-6));
            using var ann = await site.Host.SignedInAsync(Ann, "approver, operator");
            site.Host.AdvanceClock(TimeSpan.Zero);
            var isBatch = action == "batch";
            (string, string)[] fields = isBatch
                ? [("ids", plain + ":"), ("ids", id + ":"), ("verdict", "approve")]
                : [("comment", Text), ("reason", Text), ("to", Bob), ("sure", Bob), ("outcome", "approved"), ("key", action)];

            var path = isBatch ? "/approvals/batch" : $"/approvals/{id}/{action}";
            var prompt = await SubmitAsync(ann, path, [.. fields, ("confirmed", "yes")]);
            prompt.Status.ShouldBe(403, action);
            (await StatusAsync(ann, isBatch ? plain : id)).ShouldBe("pending");

            (await ann.SignInAgainAsync(prompt)).Status.ShouldBe(isBatch ? 200 : 303, action);
            (await StatusAsync(ann, plain)).ShouldBe("approved");
            (await StatusAsync(ann, id)).ShouldBe(action == "delegate" ? "pending" : "approved");
            if (!isBatch)
                (await ann.TextAsync($"/approvals/{id}")).ShouldContain(Text.Replace('\n', ' '));
        }
    }

    private static async Task<string?> StatusAsync(BrowserClient browser, string? id) =>
        (await browser.GetAsync($"/api/approvals/{id}")).Json.GetProperty("status").GetString();
}
