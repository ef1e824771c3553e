using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

[Trait("Tier", "CI")]
public sealed class FullNameTests
{
    private const string Bob = "bob@example.com";
    private const string Shown = "Bob Stone (bob@example.com)";

    [Fact]
    public async Task Notifications_deliveries_and_policy_changes_show_full_names()
    {
        await using var site = await StartAsync("sqlite", new Mailbox());
        using var ann = await site.JoinAsync("ann@example.com", roles: ["operator", "approver"], groups: ["ops"]);
        var invitation = new { name = Bob, displayName = "Bob Stone", groups = (string[])["ops"] };
        (await site.CallAsync(Operator, HttpMethod.Post, "/api/invitations", invitation)).Status.ShouldBe(201);
        var page = (await site.AskAsync("group:ops"))["/api".Length..];

        await Eventually.Async(async () =>
            (await ann.GetAsync(page)).Text.Contains("Bob Stone</bdi></span> could not be notified by email."));
        (await ann.GetAsync("/deliveries")).Text.ShouldContain(Shown);
        (await ann.GetAsync(page + "/delegate")).Text.ShouldContain("class=\"button primary sure\"");

        await SaveAsync(new { approvers = (string[])["group:ops"] });
        await SaveAsync(new { approvers = (string[])["group:ops", $"user:{Bob}", "user:carl"] });
        var level = new { to = (string[])[$"user:{Bob}"], afterMs = 60_000 };
        await SaveAsync(new { approvers = (string[])["group:ops"], escalation = new[] { level } });
        var history = (await ann.GetAsync("/policies/deploy")).Text;
        history.ShouldContain($"{Shown} added");
        history.ShouldContain("user:carl added");
        history.ShouldMatch($"Level 1 goes to (<[^>]*>)+{System.Text.RegularExpressions.Regex.Escape(Shown)}(<[^>]*>)+ after");

        async Task SaveAsync(object policy)
        {
            var saved = await site.CallAsync(Operator, HttpMethod.Put, "/api/policies/deploy", policy);
            saved.Status.ShouldBeOneOf([200, 201], saved.Text);
        }
    }

    [Fact]
    public async Task Full_name_is_exported_and_erased_even_after_the_local_account_is_gone()
    {
        await using var site = await StartAsync("sqlite");
        var invitation = new { name = Bob, displayName = "Bob Stone" };
        (await site.CallAsync(Operator, HttpMethod.Post, "/api/invitations", invitation)).Status.ShouldBe(201);
        // A merge into an SSO or SCIM user deletes these rows.
        await site.SqlAsync("DELETE FROM invitations; DELETE FROM local_accounts");
        var person = $"/api/people/{Bob}";

        var export = await site.CallAsync(Operator, HttpMethod.Get, person + "/export");
        export.Json.GetProperty("displayName").GetString().ShouldBe("Bob Stone");

        (await site.CallAsync(Operator, HttpMethod.Post, person + "/erase", new { reason = "Requested" })).Status.ShouldBe(200);
        (await site.SqlAsync("SELECT count(*) FROM people WHERE display_name = 'Bob Stone'")).ShouldBe(0L);
    }
}
