using System.Text.Json;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Guards;

/// <summary>A server with one signed-in operator, who also requests and approves.</summary>
public sealed class FormSite : IAsyncLifetime
{
    public const string Root = "root@example.com";

    internal LocalSite Site { get; private set; } = null!;

    internal BrowserClient Browser { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        Site = await LocalSite.StartAsync("sqlite");
        Browser = await Site.JoinAsync(Root, ["operator", "requester", "approver"]);
        (await Site.JoinAsync("bob@example.com", ["approver"])).Dispose();
    }

    public async Task DisposeAsync()
    {
        Browser.Dispose();
        await Site.DisposeAsync();
    }

    /// <summary>Calls the API as the operator, and requires success.</summary>
    internal async Task<BrowserResponse> CallAsync(HttpMethod method, string path, object? body = null) =>
        Succeeded(await Browser.CallAsync(method, path, body));

    internal async Task<JsonElement> GetAsync(string path) => (await CallAsync(HttpMethod.Get, path)).Json;

    internal async Task<JsonElement> PostAsync(string path, object? body = null) =>
        (await CallAsync(HttpMethod.Post, path, body ?? new { })).Json;

    internal Task DeleteAsync(string path) => CallAsync(HttpMethod.Delete, path);

    internal Task PutAsync(string path, object? body = null) => CallAsync(HttpMethod.Put, path, body);

    /// <summary>Submits another form, as the operator does in another tab.</summary>
    internal async Task SubmitAsync(string action, params (string Name, string Value)[] fields) =>
        Succeeded(await LocalSite.SubmitAsync(Browser, action, fields));

    /// <summary>The IDs of a list's items whose field has this value.</summary>
    internal async Task<List<string>> FindAsync(string list, string field, string value) =>
    [
        .. (await GetAsync(list)).GetProperty("items").EnumerateArray()
            .Where(item => item.GetProperty(field).GetString() == value)
            .Select(item => item.GetProperty("id").GetString()!),
    ];

    internal async Task<int> CountRowsAsync(string from) => (int)(long)(await Site.SqlAsync($"SELECT count(*) FROM {from}"))!;

    /// <summary>Creates a request of another person, and returns its page.</summary>
    internal async Task<string> AskAsync(object body, string requester = "ci@example.com")
    {
        var created = await Site.CallAsync(Tokens.Create(requester, ["requester"], []), HttpMethod.Post, "/api/approvals", body);
        return "/approvals/" + Succeeded(created).Json.GetProperty("id");
    }

    private static BrowserResponse Succeeded(BrowserResponse response)
    {
        response.Status.ShouldBeLessThan(400, response.Text);
        return response;
    }
}
