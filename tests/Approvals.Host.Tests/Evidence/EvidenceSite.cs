using System.IO.Compression;
using System.Text.Json;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Scim;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Evidence;

/// <summary>A server without two-person administration, with the calls that the tests of the evidence share.</summary>
public sealed class EvidenceSite : IAsyncLifetime
{
    public static readonly string Auditor = Testing.Tokens.Create("audrey@example.com", ["auditor"], [], TimeSpan.FromDays(60));

    internal LocalSite Site { get; set; } = null!;

    public static string TokenOf(string name, params string[] roles) => Testing.Tokens.Create($"{name}@example.com", roles, []);

    public async Task InitializeAsync() => Site =
        await LocalSite.StartAsync("sqlite", ("Auth:Scim:Token", ScimClient.Token), ("Auth:Local:Enabled", "true"));

    public async Task DisposeAsync() => await Site.DisposeAsync();

    /// <summary>Sends a call that must succeed.</summary>
    public async Task<BrowserResponse> SendAsync(string token, HttpMethod method, string path, object? body = null)
    {
        var response = await Site.CallAsync(token, method, path, body);
        response.Status.ShouldBeInRange(200, 299, response.Status == 500 ? string.Join('\n', Site.Host.Log) : response.Text);
        return response;
    }

    public Task<BrowserResponse> PostAsync(string token, string path, object? body = null) => SendAsync(token, HttpMethod.Post, path, body);

    /// <returns>The request's ID.</returns>
    public async Task<string> AskAsync(string token, object request) =>
        (await PostAsync(token, "/api/approvals", request)).Json.GetProperty("id").GetString()!;

    public async Task<string> CreateKeyAsync(string token, string name, string role) =>
        (await PostAsync(token, "/api/keys", new { name, roles = (string[])[role] })).Json.GetProperty("key").GetString()!;

    /// <summary>Invites a local account, and returns the browser that has used the link.</summary>
    public async Task<BrowserClient> JoinAsync(string inviter, string name, string[] roles, params string[] groups)
    {
        var invitation = await PostAsync(inviter, "/api/invitations", new { name = $"{name}@example.com", roles, groups });
        var link = new Uri(invitation.Json.GetProperty("url").GetString()!).AbsolutePath;
        var browser = Site.Host.Visitor();
        (await LocalSite.SubmitAsync(browser, link, ("password", LocalSite.Password))).Status.ShouldBe(303);
        return browser;
    }

    /// <summary>The type and subject of each matching entry of the administration log, oldest first.</summary>
    public async Task<List<string>> LogAsync(string query) =>
        [.. (await EntriesAsync(query)).Select(entry => $"{entry.GetProperty("type")} {entry.GetProperty("subject")}").Reverse()];

    public async Task<List<JsonElement>> EntriesAsync(string query) =>
        [.. (await SendAsync(Auditor, HttpMethod.Get, "/api/audit/admin?" + query)).Json.GetProperty("items").EnumerateArray()];

    /// <summary>The chosen columns of the rows of <c>exceptions.csv</c> for one request.</summary>
    public async Task<List<string>> ExceptionsAsync(string id, params string[] columns) =>
    [
        .. (await RowsAsync("exceptions.csv")).Where(row => row["id"] == id)
            .Select(row => string.Join(" | ", columns.Prepend("exception").Select(column => row[column]))),
    ];

    /// <summary>Downloads the evidence, and returns one of its files.</summary>
    public async Task<string> TextAsync(string file, string query = "")
    {
        using var http = new HttpClient { BaseAddress = Site.Host.Url };
        http.DefaultRequestHeaders.Authorization = new("Bearer", Auditor);
        var bytes = await http.GetByteArrayAsync(new Uri("/api/audit/export?" + query, UriKind.Relative));
        await using var archive = new ZipArchive(new MemoryStream(bytes));
        using var text = new StreamReader(await archive.GetEntry(file)!.OpenAsync());
        return await text.ReadToEndAsync();
    }

    public async Task<List<Dictionary<string, string>>> RowsAsync(string file, string query = "") =>
        CsvRows.Parse(await TextAsync(file, query));
}
