using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Testing;
using Microsoft.Playwright;

namespace Approvals.Ui.Tests.Support;

/// <summary>
/// A database with a node, and a browser. The tests of a collection share them, because their start takes longer than any test. The second node starts
/// with the first test that needs it.
/// </summary>
public class BrowserTestSite : IAsyncLifetime
{
    /// <summary>One for all requests, because each client opens connections of its own.</summary>
    private static readonly HttpClient Http = new();

    private readonly string directory = Directory.CreateTempSubdirectory("approvals-ui-").FullName;
    private IPlaywright playwright = null!;
    private (string Key, string Value)[] database = [];
    private ServerProcess? second;

    internal ServerProcess First { get; private set; } = null!;

    public IBrowser Browser { get; private set; } = null!;

    internal BrowserWindows Windows { get; private set; } = null!;

    /// <summary>Windows for the application that embeds approval cards.</summary>
    internal BrowserWindows EmbeddingWindows { get; private set; } = null!;

    /// <summary>The port of the application that embeds approval cards. The nodes trust its origin.</summary>
    public int EmbeddingPort { get; } = Ports.Free();

    /// <summary>
    /// Starts a browser that shows a page again on Back as the user left it (back/forward cache), as normal browsers do. Playwright disables this by
    /// default.
    /// </summary>
    /// <remarks>Uses the normal Chromium, because the headless shell has no back/forward cache.</remarks>
    public Task<IBrowser> StartKeepingBrowserAsync() => LaunchAsync("/usr/bin/chromium", added: [], ignored: ["--disable-back-forward-cache"]);

    public virtual async Task InitializeAsync()
    {
        ProcessReaper.EnsureStarted();
        database = await NewDatabaseAsync();
        var starting = StartNodeAsync(
            ("Cors__Origins__0", EmbeddingApplication.Origin(EmbeddingPort)),
            ("Auth__ApiKeys__0__Key", EmbeddingApplication.Key), ("Auth__ApiKeys__0__Name", "portal"), ("Auth__ApiKeys__0__Embeds", "true"));
        // The timeout is long, because a busy machine needs more time until a condition is true.
        Assertions.SetDefaultExpectTimeout(60_000);
        playwright = await Playwright.CreateAsync();
        // With site isolation the browser keeps a spare process for the window that was used last. So it starts one more for each new window, and one
        // whenever people take turns.
        Browser = await LaunchAsync("/usr/bin/chromium-headless-shell", added: ["--disable-site-isolation-trials"], ignored: []);
        First = await starting;
        Windows = new BrowserWindows(Browser, First.Url + "/embed/v1.css");
        EmbeddingWindows = new BrowserWindows(Browser, EmbeddingApplication.Origin(EmbeddingPort) + "/portal.css");
    }

    /// <summary>
    /// The tests usually use the headless shell, which needs only one third of the processor time of the normal Chromium. The sandbox is off, because
    /// it refuses to run as root, and containers run as root. There is no WebGL, because our pages do not use it and its emulation takes long to start.
    /// </summary>
    private Task<IBrowser> LaunchAsync(string path, string[] added, string[] ignored) => playwright.Chromium.LaunchAsync(new()
    {
        ExecutablePath = path,
        Args = ["--no-sandbox", "--disable-gpu", "--disable-software-rasterizer", .. added],
        IgnoreDefaultArgs = ignored,
    });

    public virtual async Task DisposeAsync()
    {
        await Browser.DisposeAsync();
        playwright.Dispose();
        await First.DisposeAsync();
        if (second is not null)
            await second.DisposeAsync();
        Directory.Delete(directory, recursive: true);
    }

    internal async Task<ServerProcess> SecondAsync() => second ??= await StartNodeAsync();

    /// <summary>Kills the second node. The next test that needs one starts another.</summary>
    internal async Task KillSecondAsync()
    {
        await second!.DisposeAsync();
        second = null;
    }

    /// <summary>Starts another node on the same database. The caller must dispose it.</summary>
    internal Task<ServerProcess> StartNodeAsync(params (string Key, string Value)[] settings) => Node.StartAsync(directory, [.. database, .. settings]);

    /// <summary>Creates a database, and returns the settings for it.</summary>
    protected virtual async Task<(string Key, string Value)[]> NewDatabaseAsync() =>
        [("Database__Provider", "postgres"), ("Database__ConnectionString", await SharedPostgres.CreateDatabaseAsync())];

    /// <summary>Creates an approval through the API of a node, by default the first one, and returns its id.</summary>
    internal async Task<string> AskAsync(object body, string requester = "ci@example.com", ServerProcess? node = null)
    {
        var created = await CallAsync(requester, ["requester"], (node ?? First).Url + "/api/approvals", body);
        return created.GetProperty("id").GetString()!;
    }

    /// <summary>Makes the key of an agent, and asks with it.</summary>
    internal async Task AskAsAgentAsync(string agent, string owner, IEnumerable<object> bodies)
    {
        var made = await CallAsync("op@example.com", ["operator"], First.Url + "/api/keys", new { name = agent, roles = new[] { "requester" }, agent = new { owner, run = "nightly", host = "build-7" } });
        foreach (var body in bodies)
            await SendAsync(HttpMethod.Post, First.Url + "/api/approvals", made.GetProperty("key").GetString()!, body);
    }

    public Task<JsonElement> ApproveAsync(string id, string who, params string[] groups) => CallAsync(who, ["approver"], $"{First.Url}/api/approvals/{id}/approve", new { }, groups);

    /// <summary>Creates a local account whose invitation stays open.</summary>
    public Task InviteAsync(string name, string displayName) =>
        CallAsync("op@example.com", ["operator"], First.Url + "/api/invitations", new { name, displayName });

    /// <summary>Posts to the API as an operator.</summary>
    public Task<JsonElement> OperateAsync(string path, object body) => CallAsync("op@example.com", ["operator"], First.Url + path, body);

    public async Task<JsonElement> PostWithKeyAsync(string key, string path, object body) =>
        JsonElement.Parse(await SendAsync(HttpMethod.Post, First.Url + path, key, body));

    /// <summary>Writes a version of a named policy.</summary>
    public Task PutPolicyAsync(string name, object policy) => SendAsync(HttpMethod.Put, $"{First.Url}/api/policies/{name}", "op@example.com", ["operator"], policy);

    public Task StartAsync(string id, string requester) =>
        CallAsync(requester, ["requester"], $"{First.Url}/api/approvals/{id}/start", new { reportsResult = true });

    public Task ReplayAsync(string id, string requester) =>
        CallAsync(requester, ["requester"], $"{First.Url}/api/approvals/{id}/start", new { reportsResult = true, claim = false });

    public Task ReportAttemptAsync(string id, string requester, object result) =>
        CallAsync(requester, ["requester"], $"{First.Url}/api/approvals/{id}/result", result);

    public Task LiftAsync(string id) => SendAsync(HttpMethod.Delete, $"{First.Url}/api/freezes/{id}", "op@example.com", ["operator"]);

    public Task RetractAsync(string id, string who) => SendAsync(HttpMethod.Delete, $"{First.Url}/api/approvals/{id}/vote", who, ["approver"]);

    public Task<JsonElement> CancelAsync(string id, string requester = "ci@example.com") => CallAsync(requester, ["requester"], $"{First.Url}/api/approvals/{id}/cancel", new { });

    public Task<JsonElement> CommentAsync(string id, string who) => CallAsync(who, ["auditor", "approver"], $"{First.Url}/api/approvals/{id}/comments", new { text = "A word." });

    /// <summary>Approves all of them with one batch request.</summary>
    public Task<JsonElement> ApproveAllAsync(IEnumerable<string> ids, string who, params string[] groups) =>
        CallAsync(who, ["approver"], First.Url + "/api/approvals/batch", new { decisions = ids.Select(id => new { id, verdict = "approve" }) }, groups);

    public async Task<JsonElement> ReadAsync(string id) =>
        JsonElement.Parse(await SendAsync(HttpMethod.Get, $"{First.Url}/api/approvals/{id}", "auditor@example.com", ["auditor"]));

    private static async Task<JsonElement> CallAsync(string who, string[] roles, string url, object body, params string[] groups) =>
        JsonElement.Parse(await SendAsync(HttpMethod.Post, url, who, roles, body, groups));

    private static Task<string> SendAsync(HttpMethod method, string url, string who, string[] roles, object? body = null, params string[] groups) =>
        SendAsync(method, url, Tokens.Create(who, roles, groups), body);

    protected static async Task<string> SendAsync(HttpMethod method, string url, string credential, object? body)
    {
        using var request = new HttpRequestMessage(method, url) { Content = body is null ? null : JsonContent.Create(body) };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", credential);
        using var answer = await Http.SendAsync(request);
        var text = await answer.Content.ReadAsStringAsync();
        answer.IsSuccessStatusCode.ShouldBeTrue(text);
        return text;
    }
}
