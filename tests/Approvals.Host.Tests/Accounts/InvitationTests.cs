using System.Buffers.Text;
using System.Text.Json;
using Approvals.Application.Journal;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;
using Approvals.Storage;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

[Collection(WithLocalSite.Name)]
[Trait("Tier", "CI")]
public sealed class InvitationTests(SharedLocalSite shared)
{
    public static TheoryData<string> Databases => Providers;

    private string Bob { get; } = Unique.Email("bob");

    private string Ops { get; } = Unique.Name("ops");

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Link_survives_GET_and_weak_passwords_works_once_and_expires(string provider)
    {
        var site = await shared.OnAsync(provider);
        var link = await site.InviteAsync(Bob, ["approver"], [Ops]);
        using var bob = site.Host.Visitor();
        (await bob.GetAsync(link)).Status.ShouldBe(200);
        (await bob.GetAsync(link)).Text.ShouldContain("name=\"password\"");
        (await SubmitAsync(bob, link, ("password", "short"))).Status.ShouldBe(422);
        var digest = await site.SqlAsync(
            $"SELECT token_digest FROM invitations WHERE person_id = (SELECT person_id FROM local_accounts WHERE name = 'user:{Bob}')");
        digest.ShouldBeOfType<string>().ShouldNotContain(link[^40..], Case.Insensitive);

        var browsers = Enumerable.Range(0, 4).Select(_ => site.Host.Visitor()).ToList();
        var answers = await Task.WhenAll(browsers.Select(browser => SubmitAsync(browser, link, ("password", Password))));
        answers.Select(answer => answer.Status).Order().ShouldBe([303, 404, 404, 404]);
        (await browsers[Array.FindIndex(answers, answer => answer.Status == 303)].GetAsync("/api/me")).Text
            .ShouldBe($$"""{"principal":"user:{{Bob}}","roles":["approver"],"groups":["group:{{Ops}}"]}""");

        var carl = Unique.Name("carl");
        var (replaced, late) = (await site.InviteAsync(carl), await site.InviteAsync(carl));
        (await bob.GetAsync(replaced)).Status.ShouldBe(404);
        await site.AgeAsync("invitations", "expires_at", TimeSpan.FromHours(71));
        (await bob.GetAsync(late)).Status.ShouldBe(200);
        await site.AgeAsync("invitations", "expires_at", TimeSpan.FromHours(1));
        (await SubmitAsync(bob, late, ("password", Password))).Status.ShouldBe(404);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Reset_ends_sessions_and_marks_votes_on_older_requests(string provider)
    {
        var site = await shared.OnAsync(provider);
        using var before = await site.JoinAsync(Bob, groups: [Ops]);
        var older = await site.AskAsync("group:" + Ops);
        await site.InviteAsync(Bob);
        (await before.GetAsync("/api/me")).Status.ShouldBe(200, "an unused link changes nothing");

        using var after = await site.JoinAsync(Bob, password: OtherPassword);
        (await before.GetAsync("/api/me")).Status.ShouldBe(401);
        (await SignInAsync(before, Bob, Password)).Status.ShouldBe(401);
        var marked = await after.CallAsync(HttpMethod.Post, older + "/approve");
        marked.Json.GetProperty("votes")[0].GetProperty("resetBy").GetString().ShouldBe("user:op@example.com");
        (await after.GetAsync(older["/api".Length..])).Text.ShouldContain("approved (after a password reset by op");
        var receipt = JsonElement.Parse(Base64Url.DecodeFromChars((await after.GetAsync(older + "/receipt")).Text.Split('.')[1]));
        receipt.GetProperty("votes")[0].GetProperty("resetBy").GetString().ShouldBe("user:op@example.com");
        var vote = await after.CallAsync(HttpMethod.Post, await site.AskAsync("group:" + Ops) + "/approve");
        vote.Json.GetProperty("votes")[0].GetProperty("invitedBy").GetString().ShouldBe("user:op@example.com");
        vote.Text.ShouldNotContain("resetBy");
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Operator_cannot_invite_or_reset_into_a_name_of_an_SSO_or_SCIM_user(string provider)
    {
        const string Scim = "a-scim-token-for-these-tests-0123456789";
        await using var site = await StartAsync(provider, ("Auth:Scim:Token", Scim), ("Auth:Local:Enabled", "true"), ("Auth:Jwt:NameClaim", "email"));
        var op = SsoToken("0", "op@example.com", "operator");
        Task<BrowserResponse> InviteAsync(string name) => site.CallAsync(op, HttpMethod.Post, "/api/invitations", new { name });
        var early = new Uri((await InviteAsync("dana@example.com")).Json.GetProperty("url").GetString()!).AbsolutePath;
        (await site.CallAsync(SsoToken("1", "ann@example.com", "approver"), HttpMethod.Get, "/api/me")).Status.ShouldBe(200);
        foreach (var name in (string[])["carl@example.com", "dana@example.com"])
            (await site.CallAsync(Scim, HttpMethod.Post, "/scim/v2/Users", new { schemas = (string[])["urn:ietf:params:scim:schemas:core:2.0:User"], userName = name })).Status.ShouldBe(201);

        foreach (var name in (string[])["ann@example.com", "ANN@example.com", " user:ann@example.com", "carl@example.com", "dana@example.com"])
        {
            var refused = await InviteAsync(name);
            (refused.Status, refused.Json.GetProperty("code").GetString()).ShouldBe((409, "name-taken"), name);
        }

        using var browser = site.Host.Visitor();
        (await SubmitAsync(browser, early, ("password", Password))).Status.ShouldBe(404, "the directory took the name after the link was issued");
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Account_merges_into_the_SSO_user_who_keeps_the_history_but_not_the_password_or_roles(string provider)
    {
        await using var site = await StartAsync(provider, ("Auth:Jwt:NameClaim", "email"));
        var op = SsoToken("0", "op@example.com", "operator", "requester");
        using var local = site.Host.Visitor();
        var link = (await site.CallAsync(op, HttpMethod.Post, "/api/invitations", new { name = Bob, roles = (string[])["approver", "operator"], groups = (string[])["ops"] })).Json.GetProperty("url").GetString()!;
        (await SubmitAsync(local, new Uri(link).AbsolutePath, ("password", Password))).Status.ShouldBe(303);
        var request = "/api/approvals/" + (await site.CallAsync(op, HttpMethod.Post, "/api/approvals", new { title = "Deploy", requireMinApprovers = 2 })).Json.GetProperty("id").GetString();
        (await local.CallAsync(HttpMethod.Post, request + "/approve")).Status.ShouldBe(200);

        var sso = SsoToken("7", Bob, "approver");
        (await site.CallAsync(sso, HttpMethod.Get, "/api/me")).Text
            .ShouldBe($$"""{"principal":"user:{{Bob}}","roles":["approver"],"groups":[]}""");
        var again = (await site.CallAsync(sso, HttpMethod.Post, request + "/approve")).Json;
        (again.GetProperty("status").GetString(), again.GetProperty("votes").GetArrayLength()).ShouldBe(("pending", 1));
        (await local.GetAsync("/api/me")).Status.ShouldBe(401);
        (await SignInAsync(local, Bob, Password)).Status.ShouldBe(401);
    }

    [MatrixTheory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Setup_link_creates_one_operator_and_none_is_valid_afterward(string provider)
    {
        await using var site = provider == "sqlite"
            ? await StartAsync(provider)
            : await StartAsync("sqlite", ("Database:Provider", provider), ("Database:ConnectionString", await SharedPostgres.CreateDatabaseAsync()));
        var (first, second) = ((await site.Invitations.IssueSetupLinkAsync(default))!.Path, (await site.Invitations.IssueSetupLinkAsync(default))!.Path);
        using var ann = site.Host.Visitor();
        var created = await SubmitAsync(ann, first, ("name", "ann@example.com"), ("displayName", "Ann Lee"), ("password", Password));
        created.Status.ShouldBe(303);
        (await site.FullNameAsync("ann@example.com")).ShouldBe("Ann Lee");
        (await ann.GetAsync("/api/me")).Text.ShouldContain("\"operator\"");
        (await ann.GetAsync("/")).Text.ShouldContain("data-checklist");

        using var other = site.Host.Visitor();
        (await SubmitAsync(other, second, ("name", "eve@example.com"), ("password", Password))).Status.ShouldBe(404);
        (await site.Invitations.IssueSetupLinkAsync(default)).ShouldBeNull();
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Upgraded_database_has_no_way_in_until_someone_is_invited(string provider)
    {
        var directory = Directory.CreateTempSubdirectory("approvals-upgrade-");
        var database = new DatabaseOptions
        {
            Provider = provider,
            ConnectionString = provider == "sqlite" ? $"Data Source={directory.FullName}/old.db" : await PreparedDatabase.OnPostgresAsync(),
        };
        await using (var services = new ServiceCollection().AddStorage(database).BuildServiceProvider())
            await services.GetRequiredService<ISchema>().PrepareAsync(default);
        await EarlierDatabase.UseSchemaAsync(provider, database.ConnectionString, 31);

        (string, string)[] settings = [("Database:Provider", provider), ("Database:ConnectionString", database.ConnectionString)];
        await using (var site = await StartAsync("sqlite", settings))
        {
            (await site.Invitations.IssueSetupLinkAsync(default)).ShouldBeNull();
            (await site.SqlAsync("SELECT count(*) FROM invitations")).ShouldBe(0L);
            using var browser = site.Host.Visitor();
            (await SignInAsync(browser, "ann@example.com", Password)).Status.ShouldBe(401);

            using var output = new StringWriter();
            (await OperatorCommands.RunAsync(["invite", "ann@example.com", "--role", "operator"], () => Settings.Read(settings), output, TextWriter.Null)).ShouldBe(0);
            (await SubmitAsync(browser, new Uri(output.ToString().Trim()).AbsolutePath, ("password", Password))).Status.ShouldBe(303);
            (await browser.GetAsync("/people")).Status.ShouldBe(200);
            (await browser.GetAsync("/")).Text.ShouldNotContain("data-checklist");
        }

        directory.Delete(recursive: true);
    }

    [Fact]
    public async Task Disabled_local_accounts_accept_no_invitation_link_or_password()
    {
        await using var site = await StartAsync("sqlite", ("Auth:Local:Enabled", "false"));
        using var browser = site.Host.Visitor();
        (await browser.GetAsync((await site.Invitations.IssueSetupLinkAsync(default))!.Path)).Status.ShouldBe(404);
        (await browser.GetAsync("/sign-in")).Text.ShouldNotContain("name=\"password\"");
        (await site.CallAsync(Operator, HttpMethod.Post, "/api/invitations", new { name = Bob })).Text.ShouldContain("Auth:Local:Enabled");
    }

    [Theory]
    [InlineData("Auth:Jwt:SigningKey", Testing.Tokens.SigningKey, true)]
    [InlineData("Auth:Jwt:Authority", "https://sso.example.com", false)]
    [InlineData("Auth:Scim:Token", "a-scim-token-for-these-tests-0123456789", false)]
    public void Local_accounts_are_on_by_default_unless_there_is_an_identity_provider(string key, string value, bool expected) =>
        Settings.Read(Settings.Configuration((key, value)), development: true).Auth.LocalAccounts.ShouldBe(expected);

    private static string SsoToken(string subject, string email, params string[] roles) =>
        Testing.Tokens.Of(new { iss = "https://sso.example.com", sub = subject, email, email_verified = true, roles, exp = TimeProvider.System.GetUtcNow().AddHours(1).ToUnixTimeSeconds() });
}
