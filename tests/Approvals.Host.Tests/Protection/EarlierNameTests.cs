using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.PolicyEditor;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Protection;

/// <summary>A name that an earlier version stored keeps working, although it is refused as a new name.</summary>
[Trait("Tier", "CI")]
public sealed class EarlierNameTests(SharedLocalSite shared) : IClassFixture<SharedLocalSite>
{
    private const string Literal = "'stages':[{'rules':[{'from':['group:Team{/X}']}]}]";
    private const string WithFallback = "'stages':[{'rules':[{'from':['group:Team{/X}'],'fallback':['user:ann']}]}]";

    private static readonly Caller Author = new(Principal.User("op@example.com"), [], Roles.Operator);

    private string Olga { get; } = Unique.Email("olga");

    private string Policy { get; } = Unique.Name("old");

    private string Address => "/api/policies/" + Policy;

    [Theory]
    [InlineData(Literal)]
    [InlineData("'approvers':['group:Team{/X}']")]
    [InlineData("'approvers':['user:ann'],'escalation':[{'afterMs':600000,'to':['group:Team{/X}']}]")]
    public async Task Stored_name_that_looks_like_a_lookup_stays_literal_and_a_new_one_is_refused(string terms)
    {
        var site = await SiteWithPolicyAsync(terms);
        using var olga = await site.JoinAsync(Olga, ["operator", "approver"], ["team-red"]);

        var request = $"'title':'Go','policy':'{Policy}',";
        var created = await SendAsync(site, HttpMethod.Post, "/api/approvals", request + "'context':{'x':'-red'}", 201);
        created.Text.ShouldNotContain("team-red");
        await SendAsync(site, HttpMethod.Post, "/api/approvals", request + terms, 201);
        await SendAsync(site, HttpMethod.Put, "/api/policies", "'policies':{'" + Policy + "':{" + terms + "}}", 200);
        using var editor = new EditorSession(olga, Policy);
        await editor.ReloadAsync();
        await editor.SaveAsync(("description", "Edited"));
        (await site.CallAsync(LocalSite.Operator, HttpMethod.Get, Address)).Text.ShouldContain("group:team{/x}", Case.Sensitive);

        await SendAsync(site, HttpMethod.Put, "/api/policies/new", terms, 400);
        await SendAsync(site, HttpMethod.Put, "/api/policies", "'policies':{'new':{" + terms + "}}", 400);
        await SendAsync(site, HttpMethod.Post, "/api/approvals", "'title':'Go'," + terms, 400);
    }

    [Fact]
    public async Task Fallback_does_not_turn_a_stored_name_into_a_lookup_and_the_earlier_version_can_be_restored()
    {
        var site = await SiteWithPolicyAsync(Literal);

        (await SendAsync(site, HttpMethod.Put, Address, WithFallback, 400)).Text.ShouldContain("the requester chooses the group");
        await SendAsync(site, HttpMethod.Put, Address, "'approvers':['user:ann']", 200);
        (await SendAsync(site, HttpMethod.Put, Address, WithFallback, 200)).Text.ShouldContain("group:team{/X}", Case.Sensitive);
        (await SendAsync(site, HttpMethod.Put, Address, Literal, 200)).Text.ShouldNotContain("looks up");

        var created = await SendAsync(site, HttpMethod.Post, "/api/approvals", $"'title':'Go','policy':'{Policy}'", 201);
        var member = Testing.Tokens.Create("kim@example.com", ["approver"], ["team{/x}"]);
        var vote = await site.CallAsync(member, HttpMethod.Post, $"/api/approvals/{JsonNode.Parse(created.Text)!["id"]}/approve");
        vote.Status.ShouldBe(200, vote.Text);
    }

    [Fact]
    public async Task Key_with_a_name_of_the_server_can_be_replaced_and_is_not_taken_for_the_server()
    {
        await using var site = await LocalSite.StartAsync(
            "sqlite", ("Auth:Scim:Token", "a-scim-token-for-these-tests-0123456789"), ("Auth:Local:Enabled", "true"));
        using var olga = await site.JoinAsync(Olga, ["operator"]);
        var keys = site.Host.Services.GetRequiredService<ApiKeyService>();
        var leaked = await keys.CreateAsync(new ApiKeySpec("directory", ["operator"], [], null, null), Author, null, default);
        await keys.RevokeAsync(leaked!.Key.Id, Author, default);

        var created = await SendAsync(site, HttpMethod.Post, "/api/keys", "'name':'Directory','roles':['operator']", 201);
        await SendAsync(site, HttpMethod.Post, "/api/keys", "'name':'retention'", 400);
        (await olga.SubmitAsync(await olga.GetAsync("/keys/new"), "/keys", ("name", "directory"))).Status.ShouldBe(200);
        (await olga.SubmitAsync(await olga.GetAsync("/keys/new"), "/keys", ("name", "retention"))).Status.ShouldBe(422);

        var key = (string)JsonNode.Parse(created.Text)!["key"]!;
        (await site.CallAsync(key, HttpMethod.Get, "/scim/v2/Users")).Status.ShouldBe(401);
        (await site.CallAsync(key, HttpMethod.Put, Address, new { description = "By the key" })).Status.ShouldBe(201);
        (await site.SqlAsync("SELECT actor FROM admin_log WHERE type = 'policy.created'")).ShouldBe("service:directory (api key)");
        var creators = await site.Host.Services.GetRequiredService<KeyLineage>().CreatorsOfAsync(ServerNames.Directory, null, default);
        creators.Select(creator => creator.Name).ShouldContain(Author.Name);
    }

    [Fact]
    public async Task Account_whose_name_is_not_one_address_can_be_reset_and_edited()
    {
        const string Name = "ann lee@example.com";
        var site = await shared.OnAsync("sqlite");
        using var olga = await site.JoinAsync(Olga, ["operator"]);
        await SendAsync(site, HttpMethod.Post, "/api/invitations", $"'name':'{Name}'", 400);
        await site.Invitations.IssueAsServerAsync(new(Principal.User(Name), Roles.Approver, []), default);

        using var ann = await site.JoinAsync(Name);
        await SendAsync(site, HttpMethod.Post, "/api/invitations", $"'name':'{Name}'", 201);
        var page = await olga.GetAsync("/people/account?name=" + Uri.EscapeDataString(Name));
        (await olga.SubmitAsync(page, "/people/edit", ("displayName", "Ann Lee"))).Status.ShouldBe(303);
    }

    private async Task<LocalSite> SiteWithPolicyAsync(string terms)
    {
        var site = await shared.OnAsync("sqlite");
        var (document, _) = PolicyValidator.Validate(Json(terms).Deserialize(DomainJson.Compact.PolicyDocument)!, new RequestDefaults());
        var change = PolicyChange.After(null, Policy, document.ShouldNotBeNull(), Author, TimeProvider.System.GetUtcNow(), "salt");
        await site.Host.Services.GetRequiredService<INamedPolicyStore>().AppendAsync([change], AdminCall.Of(Author), default);
        return site;
    }

    private static async Task<BrowserResponse> SendAsync(LocalSite site, HttpMethod method, string path, string members, int status)
    {
        var response = await site.CallAsync(LocalSite.Operator, method, path, Json(members));
        response.Status.ShouldBe(status, response.Text);
        return response;
    }

    private static JsonNode Json(string members) => JsonNode.Parse("{" + members.Replace('\'', '"') + "}")!;
}
