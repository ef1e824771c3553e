using System.Globalization;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;
using Approvals.Host.Tests.Redeeming.Strangers;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Redeeming;

/// <summary>A service whose tokens strangers trust, and these strangers. They know the address of the issuer, and nothing else of the service.</summary>
public sealed class TrustedIssuer : IAsyncLifetime
{
    public const string Policy = "production-deploy";
    public const string Audience = "gateway";

    private const string Key = "ak_of_the_program_that_asks_in_these_tests";

    private static readonly User Ann = User.Approver("ann@company.com");

    private readonly string keyFile = Path.GetTempFileName();
    private readonly int port = Ports.Free();
    private BrowserTestHost service = null!;
    private HttpClient client = null!;

    public IServiceProvider Services => service.Services;

    internal IReadOnlyDictionary<string, IStranger> Strangers { get; private set; } = null!;

    private string Site => $"http://127.0.0.1:{port.ToString(CultureInfo.InvariantCulture)}";

    private string Issuer => Site + "/gate";

    public async Task InitializeAsync()
    {
        await File.WriteAllTextAsync(keyFile, "a key file of the tests with more than 32 bytes");
        service = BrowserTestHost.StartIn(
            "Production", ("urls", Site), ("PublicUrl", Issuer), ("DataProtection:KeyFile", keyFile),
            ("Auth:ApiKeys:0:Key", Key), ("Auth:ApiKeys:0:Name", "ci"), ("Auth:ApiKeys:0:Roles:0", "requester"));
        client = new HttpClient { BaseAddress = new Uri(Site) };
        Strangers = new Dictionary<string, IStranger>(StringComparer.Ordinal)
        {
            ["apache"] = await ApacheStranger.StartAsync(Issuer),
            ["jose"] = new JoseStranger(Issuer),
            ["asp.net"] = await AspNetStranger.StartAsync(Issuer),
        };
    }

    public async Task DisposeAsync()
    {
        foreach (var stranger in Strangers.Values)
            await stranger.DisposeAsync();
        client.Dispose();
        await service.DisposeAsync();
        File.Delete(keyFile);
    }

    /// <summary>Writes a policy under which the program asks.</summary>
    internal Task PutPolicyAsync(string name = Policy, long? validForMs = null, bool approvesAtTimeout = false) => Policies.PutAsync(Services, name, new PolicyDocument
    {
        Requesters = ["service:ci"],
        Approvers = ["user:ann@company.com"],
        Audiences = [Audience, "elsewhere"],
        ValidForMs = validForMs,
        TimeoutMs = approvesAtTimeout ? TimeoutSpec.After(100) : default,
        TimeoutAction = approvesAtTimeout ? "approve" : null,
    });

    /// <summary>Asks, and waits for the decision: that of a person, or of the time.</summary>
    internal async Task<string> ApprovedAsync(string policy = Policy, bool byTime = false)
    {
        var id = (await SendAsync(Key, "/api/approvals", new { title = "Deploy", policy }, 201)).GetProperty("id").GetString()!;
        if (!byTime)
            await SendAsync(Ann.Token, $"/api/approvals/{id}/approve", new { }, 200);
        using var request = new HttpRequestMessage(HttpMethod.Get, $"/api/approvals/{id}/decision?wait=60") { Headers = { Authorization = new AuthenticationHeaderValue("Bearer", Key) } };
        using var answer = await client.SendAsync(request);
        ((int)answer.StatusCode).ShouldBe(200);
        return id;
    }

    internal async Task<string> TokenAsync(string approval, string audience = Audience) =>
        (await SendAsync(Key, $"/api/approvals/{approval}/redeem", new { audience }, 200)).GetProperty("token").GetString()!;

    internal async Task<JsonElement> SendAsync(string credential, string path, object body, int status)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path) { Content = JsonContent.Create(body), Headers = { Authorization = new AuthenticationHeaderValue("Bearer", credential) } };
        using var answer = await client.SendAsync(request);
        var text = await answer.Content.ReadAsStringAsync();
        ((int)answer.StatusCode).ShouldBe(status, text);
        return JsonElement.Parse(text);
    }
}
