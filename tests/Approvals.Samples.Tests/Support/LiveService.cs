using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Support;

/// <summary>One real service on loopback for all tests, started like <c>./run</c> starts it, with a requester's API key.</summary>
public sealed class LiveService : IAsyncLifetime
{
    public const string ApiKey = "ak_a-key-for-the-samples";
    public const string WebhookSecret = "whsec_c2VjcmV0LWZvci10aGUtc2FtcGxlcy0zMi1ieXRlcyE=";

    private readonly HttpClient http = new();

    private readonly ServerProcess server = new(
    [
        ServerSettings.Development, .. ServerSettings.Common, ServerSettings.HighTimeLimits,
        ("Auth:ApiKeys:0:Key", ApiKey), ("Auth:ApiKeys:0:Name", "ci"), ("Auth:ApiKeys:0:Roles:0", "requester"),
    ]);

    public string Url => server.Url;

    /// <summary>The server's SQLite database.</summary>
    public string DatabaseFile => Path.Combine(server.Folder, "data", "approvals.db");

    /// <summary>More environment variables for the server. Add them before it starts.</summary>
    public IDictionary<string, string> Settings => server.Variables;

    /// <summary>The server to start, such as a <see cref="ReleasedServer"/>. By default, it is the server of this build.</summary>
    public string HostAssembly { get; init; } = TestedPrograms.Server;

    public static string Root { get; } = FindRoot();

    /// <summary>Runs a test against a new server of a release.</summary>
    /// <param name="hostAssembly">A <see cref="ReleasedServer"/>.</param>
    public static async Task WithReleasedAsync(string hostAssembly, Func<LiveService, Task> test)
    {
        var released = new LiveService { HostAssembly = hostAssembly };
        try
        {
            await released.InitializeAsync();
            await test(released);
        }
        finally
        {
            await released.DisposeAsync();
        }
    }

    public Task InitializeAsync()
    {
        server.Command = ["dotnet", HostAssembly];
        return server.StartAsync();
    }

    public async Task DisposeAsync()
    {
        http.Dispose();
        await server.DisposeAsync();
    }

    /// <summary>Asks for an approval with the API key.</summary>
    public Task<JsonElement> CreateAsync(object request) => SendAsync(HttpMethod.Post, "/api/approvals", request, ApiKey);

    /// <summary>Waits until a pending request has this title, and votes for it as a member of the group ops.</summary>
    public async Task<JsonElement> ApproveAsync(string title) => await VoteAsync(title, "approve", new { comment = "fine" });

    /// <summary>Waits until a pending request has this title, and votes against it as a member of the group ops.</summary>
    public async Task<JsonElement> RejectAsync(string title, string reason) => await VoteAsync(title, "reject", new { reason });

    /// <summary>Approves like <see cref="ApproveAsync"/>, and allows so many more requests like this one.</summary>
    public Task<JsonElement> AllowAsync(string title, int uses) => VoteAsync(title, "approve", new { allowance = new { uses, forMs = 600_000 } });

    /// <summary>Makes a named policy, as an operator.</summary>
    public Task<JsonElement> PutPolicyAsync(string name, object policy) => SendAsync(HttpMethod.Put, "/api/policies/" + name, policy, Tokens.Create("root@example.com", ["operator"], []));

    /// <summary>Creates the policy under which the tests of the client packages grant allowances.</summary>
    public Task<JsonElement> PutClientAllowancePolicyAsync() =>
        PutPolicyAsync("client-allowance", new { approvers = new[] { "group:ops" }, allowance = new { sameAs = new[] { "/path" }, uses = 5, forMs = 600_000 } });

    public async Task<JsonElement> FindAsync(string title) => (await FindAsync(title, 1))[0];

    /// <summary>Waits until so many pending requests have this title.</summary>
    public async Task<JsonElement[]> FindAsync(string title, int count)
    {
        JsonElement[] found = [];
        await Eventually.Async(async () => (found = await PendingAsync(title)).Length >= count, TimeSpan.FromSeconds(60), $"nobody asked for '{title}' {count} times");
        return found;
    }

    /// <summary>The requests with this title that are pending now.</summary>
    public async Task<JsonElement[]> PendingAsync(string title)
    {
        var page = await SendAsync(HttpMethod.Get, "/api/approvals/pending?limit=200", null);
        return [.. page.GetProperty("items").EnumerateArray().Where(item => item.GetProperty("title").GetString() == title)];
    }

    public Task<JsonElement> GetAsync(string id) => SendAsync(HttpMethod.Get, "/api/approvals/" + id, null, ApiKey);

    /// <summary>Approves the request with this id, or rejects it for this reason, as a member of the group ops.</summary>
    public Task<JsonElement> DecideAsync(string id, string? rejection = null, object? inputs = null) =>
        SendAsync(HttpMethod.Post, $"/api/approvals/{id}/{(rejection is null ? "approve" : "reject")}", rejection is null ? new { inputs } : new { reason = rejection });

    private async Task<JsonElement> VoteAsync(string title, string verdict, object body)
    {
        var id = (await FindAsync(title)).GetProperty("id").GetString();
        return await SendAsync(HttpMethod.Post, $"/api/approvals/{id}/{verdict}", body);
    }

    /// <summary>Calls the API, by default as a member of the group ops, and fails unless the call succeeds.</summary>
    public async Task<JsonElement> SendAsync(HttpMethod method, string path, object? body, string? token = null)
    {
        using var request = new HttpRequestMessage(method, Url + path) { Content = body is null ? null : JsonContent.Create(body) };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token ?? Tokens.Create("ann@example.com", ["approver"], ["ops"]));
        using var answer = await http.SendAsync(request);
        var text = await answer.Content.ReadAsStringAsync();
        answer.IsSuccessStatusCode.ShouldBeTrue(text);
        return JsonElement.Parse(text);
    }

    private static string FindRoot()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "Approvals.sln")))
            folder = folder.Parent ?? throw new InvalidOperationException("No Approvals.sln above the tests.");
        return folder.FullName;
    }
}
