using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Api.OpenApi;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Host.Tests.TwoPerson;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

/// <summary>Scripts change local accounts and groups through the API.</summary>
[Trait("Tier", "CI")]
[Collection(WithLocalSite.Name)]
public sealed class PeopleApiTests(SharedLocalSite shared)
{
    private string Ann { get; } = Unique.Email("ann");

    private string Bob { get; } = Unique.Email("bob");

    private string Legal { get; } = Unique.Name("legal");

    [MatrixTheory]
    [MemberData(nameof(Providers), MemberType = typeof(LocalSite))]
    public async Task Patch_changes_only_what_it_names_and_reports_what_it_removed(string provider)
    {
        var site = await shared.OnAsync(provider);
        await site.InviteAsync(Ann);
        using var bob = await site.JoinAsync(Bob, ["requester", "approver"], [Legal]);
        await PatchAsync(site, Bob, $$"""{"manager":"{{Ann}}","logins":["old"]}""");

        var edited = await PatchAsync(site, Bob, Examples.ChangePerson);
        var entries = await EntriesAsync(site);
        var repeated = await PatchAsync(site, Bob, Examples.ChangePerson);

        edited.GetRawText().ShouldBe(
            $$$"""
            {"name":"user:{{{Bob}}}","logins":["dreyes-acme"],"displayName":"Dana Reyes","roles":["approver"],
            "groups":["group:security"],"manager":"user:{{{Ann}}}","active":true,"invitation":null,
            "removed":{"roles":["requester"],"groups":["group:{{{Legal}}}"],"logins":["old"]}}
            """.ReplaceLineEndings(""));
        repeated.GetProperty("removed").GetRawText().ShouldBe("""{"roles":[],"groups":[],"logins":[]}""");
        (await EntriesAsync(site)).ShouldBe(entries);
        (await bob.GetAsync("/api/me")).Json.GetProperty("groups").GetRawText().ShouldBe("""["group:security"]""");
        var cleared = await PatchAsync(site, Bob, """{"displayName":"","manager":"","active":true}""");
        $"{cleared.GetProperty("displayName")}{cleared.GetProperty("manager")}{cleared.GetProperty("invitation")}".ShouldBeEmpty();
        cleared.GetProperty("logins").GetArrayLength().ShouldBe(1);
    }

    [Fact]
    public async Task Refused_patch_changes_nothing()
    {
        var site = await shared.OnAsync("sqlite");
        await site.InviteAsync(Ann);
        using var bob = await site.JoinAsync(Bob, ["operator"]);
        var entries = await EntriesAsync(site, Bob);
        (string Name, string Body, string Code)[] cases =
        [
            (Ann, """{"roles":["admin"]}""", "invalid-request"),
            (Ann, """{"groups":[null]}""", "invalid-request"),
            (Ann, """{"displayName":"x@example.com"}""", "invalid-request"),
            (Ann, """{"manager":"group:legal"}""", "invalid-request"),
            (Ann, """{"active":false,"roles":["operator"]}""", "invalid-request"),
            (Ann, """{"active":false,"logins":[]}""", "invalid-request"),
            (Ann, $$"""{"roles":[],"logins":["{{Bob}}"]}""", "name-taken"),
            (Ann, """{"logins":["ann"],"manager":"nobody"}""", "change-refused"),
            (Bob, """{"active":false}""", "change-refused"),
            (Bob, """{"roles":[]}""", "change-refused"),
            ("op@example.com", """{"active":false}""", "change-refused"),
            ("op@example.com", """{"logins":["op"],"roles":[]}""", "change-refused"),
            ("nobody", """{"active":false}""", "not-found"),
        ];

        foreach (var (name, body, code) in cases)
        {
            var refusal = await bob.CallAsync(HttpMethod.Patch, "/api/people/" + name, JsonNode.Parse(body));
            refusal.Status.ShouldBeInRange(400, 409, body);
            refusal.Json.GetProperty("code").GetString().ShouldBe(code, $"{name} {body}");
        }

        (await EntriesAsync(site, Bob)).ShouldBe(entries);
    }

    [Fact]
    public async Task Deactivated_account_returns_only_through_a_new_link()
    {
        var site = await shared.OnAsync("sqlite");
        using var bob = await site.JoinAsync(Bob, ["approver"], [Legal]);

        await PatchAsync(site, Bob, """{"active":false}""");
        var entries = await EntriesAsync(site);
        (await PatchAsync(site, Bob, """{"active":false}""")).GetProperty("active").GetBoolean().ShouldBeFalse();

        (await bob.GetAsync("/api/me")).Status.ShouldBe(401);
        await PatchAsync(site, Bob, """{"active":true,"roles":["operator"]}""", 400);
        (await EntriesAsync(site)).ShouldBe(entries);
        await CallAsync(site, HttpMethod.Delete, $"/api/groups/{Legal}/members/{Bob}");
        await CallAsync(site, HttpMethod.Put, $"/api/groups/{Legal}/members/{Bob}", 409);
        var invited = await PatchAsync(site, Bob, """{"active":true}""");
        invited.GetProperty("active").GetBoolean().ShouldBeFalse();
        using var returned = site.Host.Visitor();
        var link = new Uri(invited.GetProperty("invitation").GetProperty("url").GetString()!).AbsolutePath;
        (await SubmitAsync(returned, link, ("password", OtherPassword))).Status.ShouldBe(303);
        (await returned.GetAsync("/api/me")).Json.GetProperty("groups").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    public async Task Group_calls_can_be_retried_and_refuse_unknown_names()
    {
        var site = await shared.OnAsync("sqlite");
        await site.InviteAsync(Bob);
        var start = await site.SqlAsync("SELECT max(position) FROM admin_log");
        const string Group = "/api/groups/eng%2Fplatform";
        var member = $"{Group}/members/{Bob}";

        await CallAsync(site, HttpMethod.Put, member, 404);
        await CallAsync(site, HttpMethod.Delete, member, 404);
        await TwiceAsync(HttpMethod.Put, Group);
        (await TwiceAsync(HttpMethod.Put, member)).ShouldBe("""{"name":"group:eng/platform","source":"local","memberCount":1}""");
        await CallAsync(site, HttpMethod.Put, Group + "/members/nobody", 404);
        await CallAsync(site, HttpMethod.Delete, Group + "/members/group:legal", 400);
        await CallAsync(site, HttpMethod.Delete, Group, 409);
        (await TwiceAsync(HttpMethod.Delete, member)).ShouldContain("\"memberCount\":0");
        await TwiceAsync(HttpMethod.Delete, Group);

        (await site.SqlAsync(
            $"SELECT group_concat(type, ' ' ORDER BY position) FROM admin_log WHERE type LIKE 'group.%' AND position > {start}"))
            .ShouldBe("group.created group.member-added group.member-removed group.deleted");

        async Task<string> TwiceAsync(HttpMethod method, string path)
        {
            await CallAsync(site, method, path);
            return (await CallAsync(site, method, path)).Text;
        }
    }

    [Fact]
    public async Task Group_of_the_identity_provider_is_not_changed()
    {
        var site = await shared.OnAsync("sqlite");
        await site.InviteAsync(Bob);
        await site.CallAsync(Testing.Tokens.Create(Ann, ["approver"], ["sso"]), HttpMethod.Get, "/api/me");
        await Eventually.Async(async () =>
            (await CallAsync(site, HttpMethod.Get, "/api/groups?limit=200")).Text.Contains("group:sso", StringComparison.Ordinal));

        await CallAsync(site, HttpMethod.Put, "/api/groups/sso", 409);
        await CallAsync(site, HttpMethod.Put, "/api/groups/sso/members/" + Bob, 409);
        await CallAsync(site, HttpMethod.Delete, "/api/groups/sso/members/" + Ann, 404);
        await CallAsync(site, HttpMethod.Delete, "/api/groups/sso", 409);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Providers), MemberType = typeof(LocalSite))]
    public async Task Concurrent_changes_lose_no_update(string provider)
    {
        var site = await shared.OnAsync(provider);
        string[] leaving = ["a", "b", "c", "d"];
        string[] joining = ["e", "f", "g", "h"];
        await site.InviteAsync(Bob, groups: leaving);
        await Task.WhenAll(joining.Select(group => CallAsync(site, HttpMethod.Put, "/api/groups/" + group)));

        await Task.WhenAll(
        [
            .. leaving.Select(group => CallAsync(site, HttpMethod.Delete, $"/api/groups/{group}/members/{Bob}")),
            PatchAsync(site, Bob, """{"roles":["auditor"]}"""),
            .. joining.Select(group => CallAsync(site, HttpMethod.Put, $"/api/groups/{group}/members/{Bob}")),
            (Task)PatchAsync(site, Bob, """{"displayName":"Bob Stone"}"""),
        ]);

        var bob = await PatchAsync(site, Bob, "{}");
        $"{bob.GetProperty("displayName")} {bob.GetProperty("roles")} {bob.GetProperty("groups")}"
            .ShouldBe("""Bob Stone ["auditor"] ["group:e","group:f","group:g","group:h"]""");
        await Task.WhenAll(leaving.Select(group => PatchAsync(site, Bob, $$"""{"groups":["{{group}}"]}""")));
        (await PatchAsync(site, Bob, "{}")).GetProperty("groups").GetArrayLength().ShouldBe(1, "each list replaces the previous one");
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Providers), MemberType = typeof(LocalSite))]
    public async Task Second_person_approves_a_whole_patch_and_a_reactivation_but_no_deactivation(string provider)
    {
        await using var team = await LocalTeam.StartAsync(provider, "user:sam@example.com");
        var sam = await team.JoinAsync("sam", Roles.Approver);
        await team.JoinAsync(Unique.LocalPartOf(Bob), Roles.Requester, "legal");
        var site = team.Site;
        var before = (await PatchAsync(site, Bob, "{}")).GetRawText();

        var request = await ProposeAsync(Examples.ChangePerson);
        await PatchAsync(site, Bob, """{"active":false,"roles":["operator"]}""", 400);
        (await PatchAsync(site, Bob, "{}")).GetRawText().ShouldBe(before);
        (await sam.GetAsync(request["/api".Length..])).VisibleText().ShouldContain("dreyes-acme");
        await ApproveAndApplyAsync(request);

        var bob = await PatchAsync(site, Bob, Examples.ChangePerson);
        $"{bob.GetProperty("roles")} {bob.GetProperty("logins")}".ShouldBe("""["approver"] ["dreyes-acme"]""");
        (await PatchAsync(site, Bob, """{"active":false}""")).GetProperty("active").GetBoolean().ShouldBeFalse();
        request = await ProposeAsync("""{"active":true}""");
        (await site.SqlAsync("SELECT count(*) FROM invitations WHERE person_id IS NOT NULL")).ShouldBe(0L);
        (await ApproveAndApplyAsync(request)).Json.GetProperty("invitation").GetProperty("url").ValueKind.ShouldBe(JsonValueKind.Null);

        async Task<string> ProposeAsync(string body) =>
            AdminSite.RequestOf(await site.CallAsync(Operator, HttpMethod.Patch, "/api/people/" + Bob, JsonNode.Parse(body)));

        async Task<BrowserResponse> ApproveAndApplyAsync(string path)
        {
            (await sam.CallAsync(HttpMethod.Post, path + "/approve")).Status.ShouldBe(200);
            return await CallAsync(site, HttpMethod.Post, path + "/apply");
        }
    }

    private static Task<object?> EntriesAsync(LocalSite site, string actor = "op@example.com") =>
        site.SqlAsync($"SELECT count(*) FROM admin_log WHERE actor = 'user:{actor}'");

    private static async Task<JsonElement> PatchAsync(LocalSite site, string name, string body, int status = 200) =>
        (await CallAsync(site, HttpMethod.Patch, "/api/people/" + name, status, JsonNode.Parse(body))).Json;

    private static async Task<BrowserResponse> CallAsync(
        LocalSite site, HttpMethod method, string path, int status = 200, object? body = null)
    {
        var response = await site.CallAsync(Operator, method, path, body);
        response.Status.ShouldBe(status, $"{method} {path}: {response.Text}");
        return response;
    }
}
