using System.Text.Json.Nodes;
using Approvals.Host.Tests.Scim;
using Approvals.Host.Tests.Support;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

[Trait("Tier", "CI")]
[Collection(WithLocalSite.Name)]
public sealed class ManagerTests(SharedLocalSite shared)
{
    private const string Fallback = "user:cfo@example.com";
    private const string Enterprise = "urn:ietf:params:scim:schemas:extension:enterprise:2.0:User";

    public static TheoryData<string> Databases => Providers;

    private string Ann { get; } = Unique.Email("ann");

    private string Bob { get; } = Unique.Email("bob");

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Operator_sets_a_manager_who_is_asked_until_deactivated(string provider)
    {
        var site = await shared.OnAsync(provider);
        await PutPolicyAsync(site);
        using var admin = await site.JoinAsync(Unique.Email("admin"), ["operator"]);
        using var ann = await site.JoinAsync(Ann, ["approver"]);
        using var bob = await site.JoinAsync(Bob, ["requester"]);
        (await AskedForAsync(site, Bob)).ShouldBe(Fallback);

        (await SetAsync("nobody@example.com")).ShouldBe(409);
        (await SetAsync(Bob)).ShouldBe(409);
        (await SetAsync(Ann)).ShouldBe(303);

        (await AskedForAsync(site, Bob)).ShouldBe("user:" + Ann);
        (await admin.GetAsync("/people/account?name=user:" + Bob)).Text.ShouldContain($"value=\"{Ann}\"");
        (await site.SqlAsync(
            $"SELECT count(*) FROM admin_log WHERE subject = 'user:{Bob}' AND payload LIKE '%\"manager\":\"user:{Ann}\"%'"))
            .ShouldBe(1L);
        (await site.CallAsync(Operator, HttpMethod.Post, "/api/invitations", new { name = Bob })).Status.ShouldBe(201);
        var reset = $"{await site.SqlAsync($"SELECT payload FROM admin_log WHERE type = 'account.reset' AND subject = 'user:{Bob}'")}";
        reset.Split($"\"manager\":\"user:{Ann}\"").Length.ShouldBe(3, "a reset keeps the manager");
        (await SetAsync("")).ShouldBe(303);
        (await AskedForAsync(site, Bob)).ShouldBe(Fallback);
        (await SetAsync(Ann)).ShouldBe(303);
        (await SubmitAsync(admin, "/people/deactivate", ("name", Ann))).Status.ShouldBe(303);
        (await AskedForAsync(site, Bob)).ShouldBe(Fallback);

        async Task<int> SetAsync(string manager)
        {
            var version = $"{await site.SqlAsync($"SELECT version FROM local_accounts WHERE name = 'user:{Bob}'")}";
            return (await SubmitAsync(
                admin, "/people/edit", ("name", Bob), ("version", version), ("roles", "requester"), ("manager", manager)))
                .Status;
        }
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Directory_sets_the_manager_in_each_form_that_Entra_and_Okta_send(string provider)
    {
        await using var site = await StartWithPolicyAsync(provider, ("Auth:Scim:Token", ScimClient.Token));
        using var http = new HttpClient { BaseAddress = site.Host.Url };
        var directory = new ScimClient(http);
        var ann = await directory.CreateUserAsync(Ann, externalId: "E-17");
        var bob = "/Users/" + await directory.CreateUserAsync(Bob);
        string[] operations =
        [
            $"{{'op':'Add','path':'{Enterprise}:manager','value':'{ann}'}}",
            $"{{'op':'Replace','path':'{Enterprise}:manager','value':{{'value':'{ann}'}}}}",
            $"{{'op':'Add','path':'manager','value':[{{'$ref':'https://example.com/Users/{ann}','value':'{ann}'}}]}}",
            $"{{'op':'replace','path':'{Enterprise}:manager.value','value':'E-17'}}",
            $"{{'op':'replace','value':{{'{Enterprise}:manager':'{ann}'}}}}",
            $"{{'op':'replace','value':{{'{Enterprise}':{{'manager':{{'value':'{Ann.ToUpperInvariant()}','displayName':'Ann'}}}}}}}}",
        ];

        foreach (var operation in operations)
        {
            (await directory.PatchAsync(bob, operation.Replace('\'', '"'))).Expect(200).Text.ShouldContain(Enterprise);
            (await AskedForAsync(site, Bob)).ShouldBe("user:" + Ann, operation);
            (await directory.PatchAsync(bob, $$"""{"op":"Remove","path":"{{Enterprise}}:manager"}""")).Expect(200);
            (await AskedForAsync(site, Bob)).ShouldBe(Fallback, operation);
        }

        var replaced = $"{{'userName':'{Bob}','{Enterprise}':{{'department':'Sales','manager':{{'value':'{Ann}'}}}}}}".Replace('\'', '"');
        var user = (await directory.PutAsync(bob, replaced)).Expect(200).Json;
        user.GetProperty(Enterprise).GetRawText().ShouldBe($$$"""{"manager":{"value":"{{{Ann}}}"}}""");
        (await AskedForAsync(site, Bob)).ShouldBe("user:" + Ann);
        (await site.SqlAsync("SELECT count(*) FROM admin_log WHERE type = 'user.updated' AND payload LIKE '%\"manager\"%'")).ShouldBe(13L);
        await directory.SetActiveAsync(ann, isActive: false);
        (await AskedForAsync(site, Bob)).ShouldBe(Fallback);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(Databases))]
    public async Task Directory_finds_a_user_by_manager_in_each_form_of_the_filter(string provider)
    {
        await using var site = await StartWithPolicyAsync(provider, ("Auth:Scim:Token", ScimClient.Token));
        using var http = new HttpClient { BaseAddress = site.Host.Url };
        var directory = new ScimClient(http);
        var ann = await directory.CreateUserAsync(Ann);
        var bob = await directory.CreateUserAsync(Bob);
        (await directory.PatchAsync("/Users/" + bob, $$"""{"op":"Add","path":"manager","value":"{{ann}}"}""")).Expect(200);
        string[] paths = ["manager", "manager.value", $"{Enterprise}:manager", $"{Enterprise}:manager.value"];

        foreach (var path in paths.Concat(paths.Select(path => path.ToUpperInvariant())))
        {
            (await FindAsync($"id eq '{bob}' and {path} eq '{ann}'")).ShouldBe([bob], path);
            (await FindAsync($"{path} eq {ann} and id eq {bob}")).ShouldBe([bob], path);
            (await FindAsync($"{path} eq '{ann}'")).ShouldBe([bob], path);
            (await FindAsync($"id eq '{bob}' and {path} eq '{bob}'")).ShouldBeEmpty(path);
            (await FindAsync($"id eq '{ann}' and {path} eq '{ann}'")).ShouldBeEmpty(path);
            (await FindAsync($"not ({path} pr)")).ShouldBe([ann], path);
            (await directory.GetAsync($"/Users/{bob}?attributes={path}")).Text.ShouldContain(ann, customMessage: path);
            (await directory.GetAsync($"/Users/{bob}?excludedAttributes={path}")).Text.ShouldNotContain(ann, customMessage: path);
        }

        (await FindAsync($"manager[value eq '{ann}']")).ShouldBe([bob]);

        async Task<List<string>> FindAsync(string filter)
        {
            var reply = await directory.GetAsync($"/Users?attributes=id&filter={Uri.EscapeDataString(filter.Replace('\'', '"'))}");
            var users = reply.Expect(200).Json.GetProperty("Resources").EnumerateArray().ToList();
            users.SelectMany(user => user.EnumerateObject()).ShouldAllBe(member => member.Name == "id" || member.Name == "schemas");
            return [.. users.Select(user => user.GetProperty("id").GetString()!)];
        }
    }

    [Fact]
    public async Task Initiator_that_a_request_only_names_has_no_manager()
    {
        await using var site = await StartWithPolicyAsync("sqlite", ("Auth:Scim:Token", ScimClient.Token));
        using var http = new HttpClient { BaseAddress = site.Host.Url };
        var directory = new ScimClient(http);
        await directory.CreateUserAsync(Ann);
        var bob = "/Users/" + await directory.CreateUserAsync(Bob);
        (await directory.PatchAsync(bob, $$"""{"op":"add","path":"manager","value":"{{Ann}}"}""")).Expect(200);
        var key = await site.CallAsync(Operator, HttpMethod.Post, "/api/keys", new { name = "ci", roles = new[] { "requester" } });

        var body = new { title = "Taxi", policy = "expenses", initiator = "user:" + Bob };
        var created = await site.CallAsync(key.Json.GetProperty("key").GetString()!, HttpMethod.Post, "/api/approvals", body);

        created.Json.GetProperty("approvers")[0].GetString().ShouldBe(Fallback);
    }

    [Fact]
    public async Task Login_that_no_user_has_excludes_the_account_with_that_local_part()
    {
        var site = await shared.OnAsync("sqlite");
        var login = Unique.LocalPartOf(Ann);
        using var ann = await site.JoinAsync(Ann);
        using var anna = await site.JoinAsync(login + "a@example.com");
        var name = Unique.Name("ci");
        var key = await site.CallAsync(Operator, HttpMethod.Post, "/api/keys", new { name, roles = new[] { "requester" } });
        var body = new { title = "Deploy", initiator = "user:" + login };

        var created = await site.CallAsync(key.Json.GetProperty("key").GetString()!, HttpMethod.Post, "/api/approvals", body);

        var approve = $"/api/approvals/{created.Json.GetProperty("id")}/approve";
        (await ann.CallAsync(HttpMethod.Post, approve)).Status.ShouldBe(403);
        (await anna.CallAsync(HttpMethod.Post, approve)).Status.ShouldBe(200);
    }

    private static async Task<LocalSite> StartWithPolicyAsync(string provider, params (string Key, string Value)[] settings)
    {
        var site = await StartAsync(provider, settings);
        await PutPolicyAsync(site);
        return site;
    }

    private static async Task PutPolicyAsync(LocalSite site)
    {
        var policy = JsonNode.Parse($$"""{"stages":[{"rules":[{"from":["manager"],"fallback":["{{Fallback}}"]}]}]}""");
        (await site.CallAsync(Operator, HttpMethod.Put, "/api/policies/expenses", policy)).Status.ShouldBe(201);
    }

    private static async Task<string?> AskedForAsync(LocalSite site, string requester)
    {
        var token = Testing.Tokens.Create(requester, ["requester"], []);
        var created = await site.CallAsync(token, HttpMethod.Post, "/api/approvals", new { title = "Taxi", policy = "expenses" });
        created.Status.ShouldBe(201, created.Text);
        return created.Json.GetProperty("approvers").EnumerateArray().Single().GetString();
    }
}
