using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.TwoPerson;

/// <summary>A server with email and two-person administration. Olga is both an operator and an admin approver.</summary>
public sealed class AdminSite : IAsyncLifetime
{
    public static readonly string Olga = Testing.Tokens.Create("olga@example.com", ["operator", "requester", "approver"], []);
    public static readonly string Omar = Testing.Tokens.Create("omar@example.com", ["operator"], []);

    /// <summary>Sam and Sue have no role.</summary>
    public static readonly string Sam = Testing.Tokens.Create("sam@example.com", [], []);
    public static readonly string Sue = Testing.Tokens.Create("sue@example.com", [], []);

    internal Mailbox Mailbox { get; } = new();

    internal Action<IServiceCollection> ChangeServices { get; init; } = _ => { };

    internal LocalSite Site { get; private set; } = null!;

    public async Task InitializeAsync() => Site = await LocalSite.StartAsync(
        "sqlite",
        Mailbox,
        ChangeServices,
        ("Approvals:Admin:Approvers", "user:olga@example.com,user:sam@example.com,user:sue@example.com,user:uma@example.com"),
        ("Channels:Email:ConfirmLinks", "true"),
        ("RateLimits:PermitsPerMinute", "0"));

    public async Task DisposeAsync() => await Site.DisposeAsync();

    /// <summary>The path of the request that a refused call names.</summary>
    internal static string RequestOf(BrowserResponse refusal)
    {
        refusal.Status.ShouldBe(403, refusal.Text);
        refusal.Json.GetProperty("code").GetString().ShouldBe("approval-required", refusal.Text);
        return "/api/approvals/" + refusal.Json.GetProperty("approval").GetProperty("id").GetString();
    }

    /// <returns>The path of the page to which the form leads.</returns>
    internal static async Task<string> ProposeAsync(BrowserClient browser, string path, params (string, string)[] fields)
    {
        var redirect = await LocalSite.SubmitAsync(browser, path, fields);
        redirect.Status.ShouldBe(303, redirect.Text);
        var page = "/approvals/" + redirect.Header("Location")![^36..];
        (await browser.GetAsync(page)).Text.ShouldContain("Nothing has changed yet");
        return page;
    }

    internal static Task ShowsAsync(BrowserClient browser, string page, string text) => Testing.Eventually.Async(
        async () => (await browser.GetAsync(page)).VisibleText().Contains(text, StringComparison.Ordinal),
        because: $"{page} lacks '{text}'");

    internal async Task<BrowserResponse> PostAsync(string token, string path, object? body = null, string key = "")
    {
        using var client = Site.Host.Visitor();
        using var content = body is null ? null : JsonContent.Create(body);
        var authorization = ("Authorization", "Bearer " + token);
        (string, string)[] headers = key.Length == 0 ? [authorization] : [authorization, ("Idempotency-Key", key)];
        return await client.SendAsync(HttpMethod.Post, path, content, headers);
    }

    internal Task<BrowserResponse> PutPolicyAsync(string name, int min, string? token = null) => Site.CallAsync(
        token ?? Olga, HttpMethod.Put, "/api/policies/" + name, new { approvers = new[] { "group:" + name }, requireMinApprovers = min });

    internal async Task<JsonElement> ReadAsync(string path) => (await Site.CallAsync(Omar, HttpMethod.Get, path)).Json;

    internal async Task<string> ApproveAsync(string request, string? token = null)
    {
        var vote = await PostAsync(token ?? Sam, request + "/approve");
        vote.Status.ShouldBe(200, vote.Text);
        return request;
    }

    /// <summary>Has the refused call approved, and applies it as Olga.</summary>
    internal async Task<JsonElement> ApproveAndApplyAsync(BrowserResponse refusal)
    {
        var applied = await PostAsync(Olga, await ApproveAsync(RequestOf(refusal)) + "/apply");
        applied.Status.ShouldBe(200, applied.Text);
        return applied.Json;
    }

    /// <summary>Creates a local operator in the usual way, and returns the signed-in browser.</summary>
    internal async Task<BrowserClient> JoinAsync(string name)
    {
        string[] roles = ["operator", "requester", "approver"];
        var applied = await ApproveAndApplyAsync(await PostAsync(Olga, "/api/invitations", new { name, roles }));
        applied.GetProperty("invitation").GetProperty("url").ValueKind.ShouldBe(JsonValueKind.Null, "links are only ever emailed");
        var link = await Mailbox.NextLinkAsync();
        var browser = Site.Host.Visitor();
        (await LocalSite.SubmitAsync(browser, link, ("password", LocalSite.Password))).Status.ShouldBe(303);
        return browser;
    }
}
