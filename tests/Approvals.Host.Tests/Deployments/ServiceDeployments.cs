using System.Text.Json;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Deployments;

/// <summary>Deploys a service that no other test uses.</summary>
internal sealed class ServiceDeployments(DeploymentServers servers, string prefix = "shop")
{
    public string Service { get; } = $"{prefix}{Guid.NewGuid():N}"[..16];

    public Task<Reply> SendAsync(User key, object body, params (string Name, string Value)[] headers) =>
        servers.One.SendAsync(key, HttpMethod.Post, "/api/approvals", body, headers);

    public object BodyOf(int commit, string? instance = null, bool rollback = false) =>
        new { service = Service, concurrency = instance, context = new { build = 1 }, source = Sources.At(commit), rollback };

    public async Task<Reply> AskAsync(User key, int commit, string? instance = null, bool rollback = false) =>
        (await SendAsync(key, BodyOf(commit, instance, rollback))).Expect(201);

    public async Task<string> ApproveAsync(Reply created)
    {
        var id = created.String("id");
        if (created.String("status") != "approved")
            (await servers.Two.PostAsync(DeploymentServers.Ann, $"/api/approvals/{id}/approve")).Expect(200);
        return id;
    }

    public Task<Reply> StartAsync(User key, string id, bool reportsResult = true, string? run = null) =>
        servers.Two.SendAsync(key, HttpMethod.Post, $"/api/approvals/{id}/start", new { reportsResult }, ("Idempotency-Key", run ?? id));

    public Task<Reply> ReportAsync(User key, string id, string outcome) =>
        servers.One.PostAsync(key, $"/api/approvals/{id}/result", new { outcome });

    /// <returns>The ID of a request whose run holds its group.</returns>
    public async Task<string> BeginAsync(User key, int commit, string? instance = null, bool rollback = false)
    {
        var id = await ApproveAsync(await AskAsync(key, commit, instance, rollback));
        (await StartAsync(key, id)).Expect(200);
        return id;
    }

    public async Task<string> DeployAsync(
        User key, int commit, string outcome = "succeeded", string? instance = null, bool rollback = false)
    {
        var id = await BeginAsync(key, commit, instance, rollback);
        (await ReportAsync(key, id, outcome)).Expect(200);
        return id;
    }

    public async Task<string[]> BaselineAsync(User key)
    {
        var baseline = (await servers.Two.GetAsync(key, $"/api/baseline?service={Service}")).Expect(200);
        return baseline.Json.GetProperty("commits").Deserialize<string[]>()!;
    }
}
