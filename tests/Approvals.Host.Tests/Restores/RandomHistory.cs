using System.Net;
using System.Text.Json;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Restores;

/// <summary>Uses a server at random, and remembers every request, key and password. Many of its calls are refused.</summary>
internal sealed class RandomHistory(RestoredSite server, Random random)
{
    public static readonly string Root = LocalSite.Operator;

    public const string ScimToken = "a-scim-token-for-these-tests-0123456789";

    private static readonly string Ci = Tokens.Create("ci", ["requester"], []);
    private static readonly object Reason = new { reason = "Because" };

    private readonly List<string> keyIds = [];
    private readonly List<string> scimIds = [];
    private readonly List<CookieCollection> sessions = [];
    private readonly List<string> voters = ["ann@example.com", "bob@example.com", "cy@example.com"];

    public List<string> Requests { get; } = [];

    public List<string> Keys { get; } = [];

    public List<(string Name, string Password)> Passwords { get; } = [];

    public List<string> Links { get; } = [];

    public List<string> ErasedPeople { get; } = [];

    private LocalSite Site => server.Site;

    private string Request => Requests[^random.Next(1, Math.Min(8, Requests.Count) + 1)];

    private string Voter => Tokens.Create(Pick(voters), ["approver"], ["ops"]);

    public async Task PlayAsync(int steps)
    {
        for (var step = 0; step < steps; step++)
        {
            await (Requests.Count < 4 ? AskAsync() : Pick<Func<Task>>(
            [
                AskAsync, AskAsync, CreateKeyAsync, InviteAsync,
                () => PostAsync(Voter, Request + "/approve"), () => PostAsync(Voter, Request + "/approve"),
                () => PostAsync(Voter, Request + "/approve"), () => PostAsync(Voter, Request + "/reject", Reason),
                () => Site.CallAsync(Voter, HttpMethod.Delete, Request + "/vote"),
                () => PostAsync(Root, Request + Pick(["/cancel", "/revoke", "/erase"]), Reason),
                () => PostAsync(Ci, Request + "/collect"),
                () => PostAsync(Ci, Request + "/start"),
                () => PostAsync(Ci, Request + "/redeem", new { audience = "vault" }),
                () => PostAsync(Voter, Request + "/approve", new { allowance = new { uses = 2, forMs = 3_600_000 } }),
                () => PostAsync(Root, $"/api/people/{Pick([.. Passwords.Select(known => known.Name), "nobody"])}/sign-out"),
                AskUnderPolicyAsync, AskUnderPolicyAsync, ProvisionAsync,
                () => PostAsync(Ci, Request + "/result", new { outcome = "succeeded" }),
                () => Site.CallAsync(Root, HttpMethod.Delete, "/api/keys/" + Pick([.. keyIds, Guid.Empty.ToString()])),
                () => random.Next(2) == 0 ? DeactivateAsync() : EraseAsync(),
            ])());
        }
    }

    /// <summary>The requests as an operator sees them, by path. Those that do not exist are left out.</summary>
    public async Task<Dictionary<string, JsonElement>> ReadRequestsAsync()
    {
        var states = new Dictionary<string, JsonElement>(StringComparer.Ordinal);
        foreach (var path in Requests)
        {
            if (await Site.CallAsync(Root, HttpMethod.Get, path) is { Status: 200 } found)
                states[path] = found.Json;
        }

        return states;
    }

    /// <summary>The keys, sessions, passwords, SCIM users and links that the server accepts.</summary>
    public async Task<List<string>> ReadWorkingCredentialsAsync()
    {
        var working = new List<string>();
        foreach (var key in Keys)
            working.AddRange((await Site.CallAsync(key, HttpMethod.Get, "/api/me")).Status == 200 ? [key] : []);
        foreach (var (number, cookies) in sessions.Index())
        {
            using var browser = Site.Host.Visitor();
            browser.Cookies.Add(cookies);
            working.AddRange((await browser.GetAsync("/api/me")).Status == 200 ? [$"session {number}"] : []);
        }

        foreach (var (name, password) in Passwords)
        {
            using var browser = Site.Host.Visitor();
            working.AddRange((await LocalSite.SignInAsync(browser, name, password)).Status == 303 ? [$"{name} {password}"] : []);
            await PostAsync(Root, $"/api/people/{name}/unlock");
        }

        foreach (var id in scimIds)
        {
            var user = await Site.CallAsync(ScimToken, HttpMethod.Get, "/scim/v2/Users/" + id);
            working.AddRange(user.Status == 200 && user.Json.GetProperty("active").GetBoolean() ? [id] : []);
        }

        using var visitor = Site.Host.Visitor();
        foreach (var link in Links)
            working.AddRange((await visitor.GetAsync(link)).Status == 200 ? [link] : []);
        return working;
    }

    private T Pick<T>(List<T> items) => items[random.Next(items.Count)];

    private async Task<BrowserResponse> PostAsync(string token, string path, object? body = null)
    {
        var response = await Site.CallAsync(token, HttpMethod.Post, path, body);
        response.Status.ShouldBeLessThan(500, response.Text);
        return response;
    }

    private async Task AskAsync()
    {
        var approvers = voters.Select(name => "user:" + name);
        var body = new { title = "Deploy", approvers, requireMinApprovers = random.Next(1, 3), requireMinRejections = random.Next(1, 3) };
        Requests.Add("/api/approvals/" + (await PostAsync(Ci, "/api/approvals", body)).Json.GetProperty("id").GetString());
    }

    /// <summary>Such a request can be redeemed, and can grant or use an allowance.</summary>
    private async Task AskUnderPolicyAsync()
    {
        var policy = new
        {
            approvers = (string[])["group:ops"],
            audiences = (string[])["vault"],
            allowance = new { sameAs = (string[])["/tool"], uses = 5, forMs = 3_600_000 },
        };
        (await Site.CallAsync(Root, HttpMethod.Put, "/api/policies/tools", policy)).Status.ShouldBeInRange(200, 201);
        var body = new { title = "Run", policy = "tools", context = new { tool = random.Next(2) } };
        Requests.Add("/api/approvals/" + (await PostAsync(Ci, "/api/approvals", body)).Json.GetProperty("id").GetString());
    }

    /// <summary>Creates, deactivates or deletes a SCIM user.</summary>
    private async Task ProvisionAsync()
    {
        string[] schemas = ["urn:ietf:params:scim:schemas:core:2.0:User"];
        var index = random.Next(scimIds.Count + 2);
        var user = new { schemas, userName = $"scim{Math.Min(index, scimIds.Count)}@example.com", active = index >= scimIds.Count };
        if (user.active)
            scimIds.Add((await PostAsync(ScimToken, "/scim/v2/Users", user)).Json.GetProperty("id").GetString()!);
        else if (random.Next(2) == 0)
            await Site.CallAsync(ScimToken, HttpMethod.Put, "/scim/v2/Users/" + scimIds[index], user);
        else
            await Site.CallAsync(ScimToken, HttpMethod.Delete, "/scim/v2/Users/" + scimIds[index]);
    }

    private async Task CreateKeyAsync()
    {
        var key = (await PostAsync(Root, "/api/keys", new { name = "bot" })).Json;
        keyIds.Add(key.GetProperty("id").GetString()!);
        Keys.Add(key.GetProperty("key").GetString()!);
    }

    /// <summary>Invites or resets an account, and uses this link or an earlier one.</summary>
    private async Task InviteAsync()
    {
        var name = $"local{random.Next(3)}@example.com";
        Links.Add(await Site.InviteAsync(name));
        var password = $"{LocalSite.Password} {Passwords.Count}";
        using var browser = Site.Host.Visitor();
        if (random.Next(4) > 0 && (await LocalSite.SubmitAsync(browser, Links[^1], ("password", password))).Status == 303)
        {
            Passwords.Add((name, password));
            sessions.Add(browser.Cookies.GetAllCookies());
        }
    }

    private async Task DeactivateAsync()
    {
        using var browser = await Site.JoinAsync("helper@example.com", ["operator"]);
        await LocalSite.SubmitAsync(browser, "/people/deactivate", ("name", $"local{random.Next(3)}@example.com"));
    }

    /// <summary>Erases a voter from every request, and lets a new one take their place.</summary>
    private async Task EraseAsync()
    {
        foreach (var request in Requests)
            await PostAsync(Root, request + "/cancel");
        var index = random.Next(voters.Count);
        (await PostAsync(Root, $"/api/people/{voters[index]}/erase", Reason)).Status.ShouldBe(200);
        ErasedPeople.Add(voters[index]);
        voters[index] = $"voter{ErasedPeople.Count}@example.com";
    }
}
