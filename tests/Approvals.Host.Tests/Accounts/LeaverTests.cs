using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Accounts;

/// <summary>What happens to the API keys and agents of a person who leaves.</summary>
[Trait("Tier", "CI")]
public sealed class LeaverTests(LeaverTests.DirectorySite shared) : IClassFixture<LeaverTests.DirectorySite>
{
    private const string Scim = "a-scim-token-for-these-tests-0123456789";

    private string Kay { get; } = Unique.Email("kay");

    private string Olga { get; } = Unique.Email("olga");

    [Theory]
    [InlineData("sqlite", "page")]
    [InlineData("postgres", "api")]
    [InlineData("sqlite", "scim")]
    [InlineData("postgres", "erasure")]
    public async Task Leaving_stops_agents_and_privileged_keys_and_keeps_pipelines(string provider, string route)
    {
        var site = await shared.OnAsync(provider);
        using var olga = await site.JoinAsync(Olga, ["operator"]);
        var directoryId = route == "scim" ? await ProvisionAsync(site) : null;
        if (directoryId is null)
            (await site.JoinAsync(Kay, ["operator"])).Dispose();
        var kay = Testing.Tokens.Create(Kay, ["operator"], []);
        var direct = await CreateKeyAsync(site, kay, Unique.Name("direct"), "operator");
        var indirect = await CreateKeyAsync(site, direct, Unique.Name("indirect"), "approver");
        var pipeline = await CreateKeyAsync(site, kay, Unique.Name("pipeline"), "requester");
        var unrelated = await CreateKeyAsync(site, LocalSite.Operator, Unique.Name("unrelated"), "operator");
        var agent = await CreateKeyAsync(site, LocalSite.Operator, Unique.Name("helper"), "requester", owner: Kay);
        var commonName = Unique.Name("shared");
        var common = await CreateKeyAsync(site, LocalSite.Operator, commonName, "requester", owner: Kay);
        var commonOfOlga = await CreateKeyAsync(site, LocalSite.Operator, commonName, "requester", owner: Olga);
        var question = await site.CallAsync(agent, HttpMethod.Post, "/api/approvals", new { title = "May I?" });
        (await StatusesAsync(site, direct, indirect)).ShouldBe([200, 200]);

        if (route == "page")
        {
            var page = "/people/deactivate?name=" + Kay;
            (await olga.TextAsync(page)).ShouldMatch("(?s)are stopped: helper.*reactivated:\\s*direct.*indirect.*keep working: pipeline");
            (await olga.SubmitAsync(await olga.GetAsync(page), "/people/deactivate")).Status.ShouldBe(303);
        }
        else
        {
            var left = await (route switch
            {
                "api" => site.CallAsync(LocalSite.Operator, HttpMethod.Patch, "/api/people/" + Kay, new { active = false }),
                "scim" => site.CallAsync(Scim, HttpMethod.Delete, "/scim/v2/Users/" + directoryId),
                _ => site.CallAsync(LocalSite.Operator, HttpMethod.Post, $"/api/people/{Kay}/erase", new { reason = "Left" }),
            });
            left.Status.ShouldBeInRange(200, 204, left.Text);
        }

        (await StatusesAsync(site, direct, indirect)).ShouldBe([401, 401]);
        var path = "/api/approvals/" + question.Json.GetProperty("id").GetString();
        await Eventually.Async(async () =>
            (await site.CallAsync(LocalSite.Operator, HttpMethod.Get, path)).Json.GetProperty("status").GetString() == "cancelled");
        await Eventually.Async(async () => await StatusesAsync(site, agent, common) is [401, 401]);
        (await StatusesAsync(site, pipeline, unrelated, commonOfOlga)).ShouldBe([200, 200, 200]);
    }

    [Fact]
    public async Task Key_is_suspended_until_its_creator_returns()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var olga = await site.JoinAsync(Olga, ["operator"]);
        (await site.JoinAsync(Kay, ["operator"])).Dispose();
        var key = await CreateKeyAsync(site, Testing.Tokens.Create(Kay, ["operator"], []), "direct", "operator");
        var invited = await site.CallAsync(key, HttpMethod.Post, "/api/invitations", new { name = "new@example.com" });
        var token = invited.Json.GetProperty("url").GetString()!.Split('/')[^1];
        (await site.Invitations.FindAsync(token, default)).ShouldNotBeNull();

        await site.CallAsync(LocalSite.Operator, HttpMethod.Patch, "/api/people/" + Kay, new { active = false });

        (await site.Invitations.FindAsync(token, default)).ShouldBeNull();
        (await site.CallAsync(key, HttpMethod.Get, "/api/me")).Text.ShouldContain("Ask an operator for a new key.");
        (await olga.TextAsync("/keys")).ShouldMatch($"(?s)Created by.*direct.* {Unique.LocalPartOf(Kay)} .*Suspended");
        (await site.JoinAsync(Kay, ["operator"])).Dispose();
        (await StatusesAsync(site, key)).ShouldBe([200]);
    }

    [Fact]
    public async Task Successor_with_the_same_name_does_not_revive_a_key()
    {
        var site = await shared.OnAsync("sqlite");
        var first = await ProvisionAsync(site);
        var key = await CreateKeyAsync(site, Testing.Tokens.Create(Kay, ["operator"], []), Unique.Name("direct"), "operator");
        await site.CallAsync(Scim, HttpMethod.Delete, "/scim/v2/Users/" + first);

        await ProvisionAsync(site);

        (await StatusesAsync(site, key)).ShouldBe([401]);
    }

    private async Task<string?> ProvisionAsync(LocalSite site)
    {
        var schemas = new[] { "urn:ietf:params:scim:schemas:core:2.0:User" };
        var externalId = Unique.Name("employee");
        var created = await site.CallAsync(Scim, HttpMethod.Post, "/scim/v2/Users", new { schemas, userName = Kay, externalId });
        created.Status.ShouldBe(201, created.Text);
        return created.Json.GetProperty("id").GetString();
    }

    private static async Task<string> CreateKeyAsync(LocalSite site, string creator, string name, string role, string? owner = null)
    {
        var agent = owner is null ? null : new { owner = "user:" + owner };
        var created = await site.CallAsync(creator, HttpMethod.Post, "/api/keys", new { name, roles = new[] { role }, agent });
        created.Status.ShouldBe(201, created.Text);
        return created.Json.GetProperty("key").GetString()!;
    }

    private static Task<int[]> StatusesAsync(LocalSite site, params string[] keys) =>
        Task.WhenAll(keys.Select(async key => (await site.CallAsync(key, HttpMethod.Get, "/api/me")).Status));

    /// <summary>Servers that have both local accounts and a directory.</summary>
    public sealed class DirectorySite : SharedLocalSite
    {
        private protected override Task<LocalSite> StartServerAsync(string provider) =>
            LocalSite.StartAsync(provider, ("Auth:Scim:Token", Scim), ("Auth:Local:Enabled", "true"));
    }
}
