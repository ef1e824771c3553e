using System.Collections.Concurrent;
using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Client.Contracts;

namespace Approvals.Client.Tests.Support;

/// <summary>Tests against the real server. Each has a policy and a requester, so that its freezes and groups affect no other.</summary>
public abstract class PolicyTests(ServiceProcess service) : IAsyncLifetime, IDisposable
{
    private readonly HttpClient connection = new() { BaseAddress = service.Address };

    private readonly HttpClient root = new()
    {
        BaseAddress = service.Address,
        DefaultRequestHeaders = { Authorization = new("Bearer", ServiceProcess.TokenOf("root", "operator")) },
    };

    protected string Name { get; } = Guid.NewGuid().ToString("N");

    protected Uri Address => service.Address;

    protected ApprovalsClient Ann { get; } = service.ClientOf("ann", "approver");

    protected ConcurrentQueue<string> Lines { get; } = new();

    protected CreateApproval Request => new() { Title = "Deploy", Policy = Name };

    public Task InitializeAsync() =>
        SendAsync(HttpMethod.Put, $"api/policies/{Name}", $$"""{"requesters":["user:{{Name}}"],"approvers":["user:ann"]}""");

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose()
    {
        root.Dispose();
        connection.Dispose();
        GC.SuppressFinalize(this);
    }

    protected ApprovalsClient Requester(int longPolls = 4, Action<Approval, Uri>? onAsked = null) => new(connection, new()
    {
        ApiKey = ServiceProcess.TokenOf(Name, "requester"),
        MaxLongPolls = longPolls,
        OnWait = Lines.Enqueue,
        OnAsked = onAsked,
    });

    /// <returns>A function that lifts the freeze.</returns>
    protected async Task<Func<Task>> FreezeAsync()
    {
        var freeze = await SendAsync(HttpMethod.Post, "api/freezes", $$"""{"reason":"Incident","policies":["{{Name}}"]}""");
        return () => SendAsync(HttpMethod.Delete, $"api/freezes/{JsonElement.Parse(freeze).GetProperty("id")}", json: null);
    }

    protected async Task<string> SendAsync(HttpMethod method, string path, string? json)
    {
        using var request = new HttpRequestMessage(method, path);
        request.Content = json is null ? null : JsonContent.Create(JsonElement.Parse(json));
        using var response = await root.SendAsync(request);
        var body = await response.Content.ReadAsStringAsync();
        response.IsSuccessStatusCode.ShouldBeTrue(body);
        return body;
    }
}
