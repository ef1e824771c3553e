using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.PolicyEditor;

/// <summary>Decides a request under each sample policy with alternatives or looked-up approvers.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class SamplePolicyTests(SqliteTestSite site)
{
    private const string ScimToken = "a-token-for-the-directory-of-the-company";

    /// <param name="Text">What the page says before this person votes.</param>
    private sealed record Turn(string Name, string Groups, string Text);

    private static readonly (string Policy, string Requester, string Context, Turn[] Turns)[] Samples =
    [
        ("code-review", "eve", "{}", [new("dan", "dev", "1 of admins, or 2 of dev"), new("dee", "dev", "1 of admins, or 1 more of dev")]),
        ("code-review", "eve", "{}", [new("ada", "admins", "Yours is the final approval")]),
        ("emergency-change", "eve", "{}",
            [new("olu", "devops", "1 of directors, or 1 of devops and 1 of security"), new("sam", "security", "or 1 of security")]),
        ("code-owners", "eve", """{"files":["web/a.js","api/b.py","db/c.sql"]}""",
            [new("dora", "dba", "The rule for dba (group) applies"), new("fay", "frontend,backend", "Yours is the final approval")]),
        ("database-access", "eve", """{"project":"billing"}""",
            [new("bea", "owners-billing", "because the request says that project is “billing”"),
                new("dora", "dba", "restarted the deadline")]),
        ("expenses", "emma", """{"amount":1249.5}""",
            [new("max", "", "who is the requester's manager"), new("fin", "finance", "Yours is the final approval")]),
        ("purchases", "lead", "{}", [new("ceo", "", "in place of lead@company.com"), new("cfo", "", "Yours is the final approval")]),
        ("purchases", "cfo", "{}", [new("lead", "", "in place of cfo@company.com"), new("ceo", "", "Yours is the final approval")]),
    ];

    [Fact]
    public async Task Each_sample_asks_its_approvers_and_is_approved_by_the_last_of_them()
    {
        var home = Directory.CreateTempSubdirectory("approvals-samples-");
        await using (var server = await Node.StartAsync(home.FullName, ("Auth__Scim__Token", ScimToken)))
        {
            await SendAsync(server, ScimToken, HttpMethod.Post, "/scim/v2/Users", new { userName = "max@company.com" });
            await SendAsync(server, ScimToken, HttpMethod.Post, "/scim/v2/Users", JsonNode.Parse("""
                {"userName":"emma@company.com","urn:ietf:params:scim:schemas:extension:enterprise:2.0:User":{"manager":"max@company.com"}}
                """));
            foreach (var (policy, requester, context, turns) in Samples)
                await DecideAsync(server, policy, requester, context, turns);
        }

        home.Delete(recursive: true);
    }

    private static async Task<JsonElement> SendAsync(
        ServerProcess server, string token, HttpMethod method, string path, object? body = null)
    {
        using var http = new HttpClient();
        using var request = new HttpRequestMessage(method, server.Url + path) { Content = body is null ? null : JsonContent.Create(body) };
        request.Headers.Authorization = new("Bearer", token);
        using var response = await http.SendAsync(request);
        var text = await response.Content.ReadAsStringAsync();
        response.IsSuccessStatusCode.ShouldBeTrue(text);
        return JsonElement.Parse(text);
    }

    private async Task DecideAsync(ServerProcess server, string policy, string requester, string context, Turn[] turns)
    {
        var file = Path.Combine(AppContext.BaseDirectory, "../../../../../samples/policies", policy + ".json");
        var admin = Testing.Tokens.Create("op@company.com", ["operator"], []);
        await SendAsync(server, admin, HttpMethod.Put, "/api/policies/" + policy, JsonNode.Parse(await File.ReadAllTextAsync(file)));
        // A looked-up group must be known, so its member signs in first.
        var first = turns[0];
        await using var known = await Person.SignInAsync(site, first.Name + "@company.com", url: server.Url, groups: first.Groups);
        var token = Testing.Tokens.Create(requester + "@company.com", ["requester", "approver"], []);
        var body = new { title = "A request under " + policy, policy, context = JsonNode.Parse(context) };
        var id = (await SendAsync(server, token, HttpMethod.Post, "/api/approvals", body)).GetProperty("id").GetString();

        foreach (var (name, groups, text) in turns)
        {
            (await StatusAsync()).ShouldBe("pending", policy);
            await using var voter = await Person.SignInAsync(
                site, name + "@company.com", url: server.Url, groups: groups, path: "/approvals/" + id);
            await Expect(voter.Page.Locator("#request")).ToContainTextAsync(text);
            if (Environment.GetEnvironmentVariable("APPROVALS_SCREENSHOTS") is { } directory)
                await voter.Page.ScreenshotAsync(new() { Path = Path.Combine(directory, $"sample-{policy}-{name}.png") });
            await voter.Page.RunAndWaitForResponseAsync(voter.ApproveAsync, FormResponse.Matches);
        }

        (await StatusAsync()).ShouldBe("approved", policy);

        async Task<string?> StatusAsync() =>
            (await SendAsync(server, token, HttpMethod.Get, "/api/approvals/" + id)).GetProperty("status").GetString();
    }
}
