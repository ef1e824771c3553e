using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Client.Tests.Support;

namespace Approvals.Client.Tests.Workflows.Model;

/// <summary>A requester with a policy of its own, an approver and an operator. They serve one history at a time.</summary>
internal sealed class People : IDisposable
{
    public const string FreezeReason = "Incident";

    private readonly HttpClient root;

    private People(ServiceProcess service)
    {
        root = new HttpClient { BaseAddress = service.Address };
        root.DefaultRequestHeaders.Authorization = new("Bearer", ServiceProcess.TokenOf("root", "operator"));
        RequesterToken = ServiceProcess.TokenOf(Policy, "requester");
        Requester = new ApprovalsClient(service.Address, RequesterToken);
        Ann = service.ClientOf("ann", "approver");
    }

    /// <summary>The name of the policy, and of the requester.</summary>
    public string Policy { get; } = Guid.NewGuid().ToString("N");

    public string RequesterToken { get; }

    public ApprovalsClient Requester { get; }

    public ApprovalsClient Ann { get; }

    public static async Task<People> CreateAsync(ServiceProcess service)
    {
        var people = new People(service);
        var policy = new { requesters = new[] { $"user:{people.Policy}" }, approvers = (string[])["user:ann"] };
        using var response = await people.root.PutAsJsonAsync($"api/policies/{people.Policy}", policy);
        response.IsSuccessStatusCode.ShouldBeTrue(await response.Content.ReadAsStringAsync());
        return people;
    }

    public async Task<Guid> FreezeAsync()
    {
        using var response = await root.PostAsJsonAsync("api/freezes", new { reason = FreezeReason, policies = new[] { Policy } });
        response.IsSuccessStatusCode.ShouldBeTrue(await response.Content.ReadAsStringAsync());
        return (await response.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("id").GetGuid();
    }

    public async Task LiftAsync(Guid freeze)
    {
        using var response = await root.DeleteAsync(new Uri($"api/freezes/{freeze}", UriKind.Relative));
        response.IsSuccessStatusCode.ShouldBeTrue(await response.Content.ReadAsStringAsync());
    }

    public void Dispose() => root.Dispose();
}
