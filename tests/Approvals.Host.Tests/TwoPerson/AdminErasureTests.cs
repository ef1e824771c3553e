using Approvals.Application.PersonalData;
using Approvals.Application.TwoPerson;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using static Approvals.Host.Tests.TwoPerson.AdminSite;

namespace Approvals.Host.Tests.TwoPerson;

/// <summary>Administration requests quote requests and people, so an erasure must reach them too.</summary>
[Collection(WithAdminSite.Name)]
[Trait("Tier", "CI")]
public sealed class AdminErasureTests(AdminSite admin)
{
    private static readonly string Ci = Tokens.Create("ci", ["requester"], []);
    private static readonly object Reason = new { reason = "Asked to be forgotten." };

    [Fact]
    public async Task Erased_request_is_not_quoted_by_any_request_about_it()
    {
        var run = await AskAsync("Refund for quokka");
        var replacement = new { from = "user:ann", to = "user:bea", reason = "Knows quokka." };
        await admin.ApproveAndApplyAsync(await admin.PostAsync(Olga, run + "/replace", replacement));
        var pending = RequestOf(await admin.PostAsync(Omar, run + "/override", new { outcome = "approved", reason = "Pay quokka." }));
        await admin.ApproveAndApplyAsync(await admin.PostAsync(Olga, run + "/override", new { outcome = "rejected", reason = "Not due." }));
        await SendAsync(Sam, RequestOf(await admin.PostAsync(Omar, run + "/erase", Reason)) + "/reject");
        await CleanUpAsync(admin);
        (await admin.ReadAsync(pending)).ToString().ShouldContain("Refund for quokka");
        var refusal = await admin.PostAsync(Olga, run + "/erase", Reason);

        await admin.ApproveAndApplyAsync(refusal);
        await SendAsync(Sam, RequestOf(refusal) + "/revoke");
        await CleanUpAsync(admin);

        (await TablesWithAsync(admin, "quokka")).ShouldBeEmpty();
        (await admin.ReadAsync(pending)).GetProperty("status").GetString().ShouldBe("cancelled");
    }

    [Fact]
    public async Task Request_that_retention_erased_is_not_quoted_by_its_override()
    {
        var run = await AskAsync("Refund for numbat");
        await admin.ApproveAndApplyAsync(await admin.PostAsync(Olga, run + "/override", new { outcome = "rejected", reason = "Not due." }));
        var rules = new RetentionOptions { Approvals = [new ApprovalRetentionRule(DecidedAs.Rejected, TimeSpan.FromMilliseconds(1))] };
        using var retention = ActivatorUtilities.CreateInstance<ApprovalRetention>(admin.Site.Host.Services, rules);
        await Eventually.Async(async () =>
        {
            await retention.EraseAsync(default);
            return (await admin.ReadAsync(run)).GetProperty("title").GetString() == "(erased)";
        });
        (await TablesWithAsync(admin, "numbat")).ShouldNotBeEmpty();

        await CleanUpAsync(admin);

        (await TablesWithAsync(admin, "numbat")).ShouldBeEmpty();
    }

    [Theory]
    [InlineData("reject")]
    [InlineData("cancel")]
    public async Task Request_for_an_erasure_that_was_not_approved_is_erased_a_day_later(string action)
    {
        var name = $"{action}-me@example.com";
        var request = RequestOf(await admin.PostAsync(Omar, $"/api/people/{name}/erase", Reason));
        await SendAsync(Olga, $"{request}/{action}");
        await CleanUpAsync(admin);
        (await admin.ReadAsync(request)).ToString().ShouldContain(name);
        var dayLater = new TwoPersonOptions { ValidFor = TimeSpan.FromDays(-1) };
        using var cleanup = ActivatorUtilities.CreateInstance<ProposalCleanup>(admin.Site.Host.Services, dayLater);

        await cleanup.EraseLapsedAsync(default);

        (await TablesWithAsync(admin, name)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Approved_erasure_needs_a_new_approval_if_it_would_erase_more_than_was_shown()
    {
        const string Erase = "/api/people/busy@example.com/erase";
        var shown = await admin.ApproveAsync(RequestOf(await admin.PostAsync(Olga, Erase, Reason)));
        var run = await AskAsync("Refund for busy@example.com");
        await SendAsync(Ci, run + "/cancel");

        var refusal = await admin.PostAsync(Olga, shown + "/apply");

        RequestOf(refusal).ShouldNotBe(shown);
        (await admin.ReadAsync(run)).GetProperty("title").GetString()!.ShouldStartWith("Refund");
        await admin.ApproveAndApplyAsync(refusal);
        (await admin.ReadAsync(run)).GetProperty("title").GetString().ShouldBe("(erased)");
    }

    [Fact]
    public async Task Approved_erasure_does_not_apply_to_a_new_person_with_the_same_name()
    {
        const string Erase = "/api/people/twin@example.com/erase";
        (await admin.JoinAsync("twin@example.com")).Dispose();
        var refusal = await admin.PostAsync(Olga, Erase, Reason);
        await admin.ApproveAndApplyAsync(refusal);
        await SendAsync(Olga, Erase);
        using var successor = await admin.JoinAsync("twin@example.com");

        var fresh = RequestOf(await admin.PostAsync(Olga, Erase, Reason));

        fresh.ShouldNotBe(RequestOf(refusal));
        RequestOf(await admin.PostAsync(Olga, RequestOf(refusal) + "/apply")).ShouldBe(fresh);
        (await successor.GetAsync("/api/me")).Text.ShouldContain("twin@example.com");
    }

    [Fact]
    public async Task Administration_request_shows_how_many_requests_are_erased()
    {
        var rita = Tokens.Create("rita@example.com", ["requester"], []);
        var created = await admin.PostAsync(rita, "/api/approvals", new { title = "Deploy" });
        await admin.PostAsync(rita, $"/api/approvals/{created.Json.GetProperty("id")}/cancel");

        var refusal = await admin.PostAsync(Olga, "/api/people/rita@example.com/erase", Reason);

        refusal.Json.GetProperty("approval").GetProperty("description").GetString()!.ShouldContain("the content of 1 request.");
    }

    /// <summary>This test has its own server, because the pending requests of other tests name every admin approver.</summary>
    [Fact]
    public async Task Erased_admin_approver_is_removed_from_the_request_for_their_erasure()
    {
        var own = new AdminSite();
        await own.InitializeAsync();
        await using var site = own.Site;
        var request = await own.ApproveAsync(RequestOf(await own.PostAsync(Olga, "/api/people/sue@example.com/erase", Reason)), Sue);
        (await own.PostAsync(Olga, request + "/apply")).Status.ShouldBe(200);
        (await own.PostAsync(Omar, request + "/revoke", Reason)).Status.ShouldBe(200);

        await CleanUpAsync(own);

        (await TablesWithAsync(own, "sue@example.com")).ShouldBeEmpty();
    }

    private static Task CleanUpAsync(AdminSite server) =>
        server.Site.Host.Services.GetRequiredService<ProposalCleanup>().EraseLapsedAsync(default);

    /// <summary>Searches every column of every table.</summary>
    private static async Task<string[]> TablesWithAsync(AdminSite server, string text)
    {
        var search = await server.Site.SqlAsync(
            $"""
            SELECT group_concat(query, ' UNION ') FROM (
              SELECT format(
                'SELECT %Q AS name FROM "%w" WHERE %s', t.name, t.name,
                group_concat(format('instr(lower("%w"), %Q)', c.name, '{text}'), ' OR ')) AS query
              FROM sqlite_schema t, pragma_table_info(t.name) c WHERE t.type = 'table' GROUP BY t.name)
            """);
        return (await server.Site.SqlAsync($"SELECT group_concat(name) FROM ({search})") as string)?.Split(',') ?? [];
    }

    private async Task SendAsync(string token, string path)
    {
        var response = await admin.PostAsync(token, path, Reason);
        response.Status.ShouldBe(200, response.Text);
    }

    private async Task<string> AskAsync(string title)
    {
        var created = await admin.PostAsync(Ci, "/api/approvals", new { title, approvers = new[] { "user:ann" } });
        created.Status.ShouldBe(201, created.Text);
        return "/api/approvals/" + created.Json.GetProperty("id").GetString();
    }
}
