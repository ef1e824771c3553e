using System.Net;
using System.Text.Json;
using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests.Clients;

/// <summary>Every client against the real server, with tokens that expire within seconds. The clients of a test run concurrently.</summary>
[Trait("Tier", "Release")]
public sealed class ClientTokenExpiryTests(WorkloadService workloads) : IClassFixture<WorkloadService>, IAsyncLifetime
{
    private const string TokenFile = "APPROVALS_TOKEN_FILE";
    private const string GitHub = "APPROVALS_OIDC_AUDIENCE";
    private const string RequestToken = "the-request-token";
    private const string PythonJob = "../clients/python/tests/expiring_job.py";
    private const string NodeJob = "../clients/typescript/tests/programs/expiring-job.js";

    private static readonly TimeSpan Short = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(10);

    private readonly LiveService service = workloads.Service;
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-tokens-");
    private readonly Dictionary<string, string> environment = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Sample> programs = new(StringComparer.Ordinal);
    private WebApplication endpoint = null!;
    private TimeSpan lifetime = Short;

    private string FilePath => Path.Combine(folder.FullName, "token");

    public async Task InitializeAsync()
    {
        await TypeScriptPackage.BuiltAsync();
        endpoint = await FakeProxy.StartAsync(app => app.MapGet("/token", (HttpRequest request) =>
            request.Headers.Authorization == $"Bearer {RequestToken}" && request.Query["api-version"] == "2.0"
                ? Results.Json(new { value = NewToken(request.Query["audience"].ToString()) })
                : Results.Unauthorized()));
    }

    public async Task DisposeAsync()
    {
        foreach (var program in programs.Values)
            await program.DisposeAsync();
        await endpoint.DisposeAsync();
        folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData(TokenFile)]
    [InlineData(GitHub)]
    public async Task Wait_outlives_three_token_expiries(string source)
    {
        Configure(source);
        Start(Sample.Python, PythonJob, "sync", "async");
        Start("node", NodeJob, "poll", "shared");
        using var http = new HttpClient { BaseAddress = new Uri(service.Url) };
        Task[] inProcess = [RunAsync(NewClient(http, maxLongPolls: 1)), RunAsync(NewClient(http, maxLongPolls: 0))];
        var ids = await RotateUntilAskedAsync(programs.Count + inProcess.Length);

        // The first token may be older than a wait, so three more follow it.
        for (var expiry = 0; expiry < 4; expiry++)
            await ExpiryAsync(Rotate(), ids[0]);
        lifetime = Long;
        Rotate();
        foreach (var id in ids)
            await service.DecideAsync(id);

        await Task.WhenAll(inProcess).WaitAsync(Eventually.DefaultDeadline);
        foreach (var (title, program) in programs)
            (await program.ExitAsync()).ShouldBe(0, $"{title}: {program.Output}");
        foreach (var id in ids)
            (await ReadAsync(id)).GetProperty("result").GetProperty("message").GetString().ShouldBe(LocalIssuer.GitHub);
    }

    [Theory]
    [InlineData(TokenFile)]
    [InlineData(GitHub)]
    public async Task Request_is_cancelled_on_exit_after_a_token_expiry(string source)
    {
        Configure(source);
        Start(Sample.Python, PythonJob, "sync", "async", "atexit");
        Start("node", NodeJob, "poll", "shared");
        using var http = new HttpClient { BaseAddress = new Uri(service.Url) };
        var client = NewClient(http, maxLongPolls: 1);
        var creating = client.CreateAsync(NewRequest());
        var ids = await RotateUntilAskedAsync(programs.Count + 1);
        var created = await creating;

        await ExpiryAsync(Rotate(), ids[0]);
        lifetime = Long;
        Rotate();
        await client.CancelAsync(created.Id);
        foreach (var program in programs.Values)
            await program.TerminateAsync();
        foreach (var program in programs.Values)
            await program.ExitAsync();

        foreach (var id in ids)
        {
            var approval = await ReadAsync(id);
            approval.GetProperty("status").GetString().ShouldBe("cancelled", $"{approval.GetProperty("title")}\n{Outputs()}");
        }
    }

    private async Task RunAsync(ApprovalsClient client)
    {
        var created = await client.CreateAsync(NewRequest());
        var decided = await client.WaitForDecisionAsync(created.Id);
        var report = new ResultReport(ResultOutcome.Succeeded, Message: decided.Workload!.Issuer);
        (await client.ReportResultAsync(created.Id, report)).Result!.Outcome.ShouldBe(ResultOutcome.Succeeded);
        var other = report with { ExitCode = 1 };
        var refused = await Should.ThrowAsync<ApprovalsException>(() => client.ReportResultAsync(created.Id, other));
        refused.Code.ShouldBe(ErrorCodes.AlreadyReported);
        var receipt = Receipt.Verify(await client.ReceiptAsync(created.Id), await client.KeySetAsync());
        receipt.Workload!.Claims.GetProperty("sha").GetString().ShouldBe(PlatformClaims.Commit);
    }

    private CreateApproval NewRequest() => new() { Title = TitleOf(".NET"), Approvers = ["group:ops"] };

    private ApprovalsClient NewClient(HttpClient http, int maxLongPolls) => new(http, new ApprovalsClientOptions
    {
        Token = AccessTokens.FromEnvironment(environment.GetValueOrDefault),
        MaxLongPolls = maxLongPolls,
    });

    private void Configure(string source)
    {
        environment["APPROVALS_TOKEN"] = "";
        environment[source] = source == TokenFile ? FilePath : LocalIssuer.Audience;
        environment["ACTIONS_ID_TOKEN_REQUEST_URL"] = $"{endpoint.Urls.Single()}/token?api-version=2.0";
        environment["ACTIONS_ID_TOKEN_REQUEST_TOKEN"] = RequestToken;
        environment["PYTHONPATH"] = Path.Combine(LiveService.Root, "clients/python/src");
        Rotate();
    }

    private void Start(string program, string file, params string[] modes)
    {
        foreach (var mode in modes)
            programs[$"{program} {mode}"] = StartProgram(program, file, mode, TitleOf($"{program} {mode}"));
    }

    private Sample StartProgram(string program, params string[] arguments) =>
        Sample.Start(service, program, arguments, [.. environment.Select(variable => (variable.Key, variable.Value))]);

    /// <summary>The folder's name distinguishes the requests of this test.</summary>
    private string TitleOf(string name) => $"{folder.Name} {name}";

    private string Outputs() => string.Join('\n', programs.Select(program => $"{program.Key}: {program.Value.Output}"));

    private string NewToken(string audience) => workloads.Issuer.Token(PlatformClaims.GitHub(), audience, lifetime);

    private string Rotate()
    {
        var token = NewToken(LocalIssuer.Audience);
        File.WriteAllText(FilePath, token);
        return token;
    }

    private async Task<string[]> RotateUntilAskedAsync(int count)
    {
        string[] ids = [];
        await Eventually.Async(async () =>
        {
            Rotate();
            var page = await service.SendAsync(HttpMethod.Get, "/api/approvals/pending?limit=200", null);
            ids = page.GetProperty("items").EnumerateArray()
                .Where(item => item.GetProperty("title").GetString()!.StartsWith(folder.Name, StringComparison.Ordinal))
                .Select(item => item.GetProperty("id").GetString()!)
                .ToArray();
            return ids.Length == count;
        });
        return ids;
    }

    private Task<JsonElement> ReadAsync(string id) => service.SendAsync(HttpMethod.Get, $"/api/approvals/{id}", null);

    /// <summary>Waits until the server refuses a token.</summary>
    private async Task ExpiryAsync(string token, string id)
    {
        using var http = new HttpClient { DefaultRequestHeaders = { Authorization = new("Bearer", token) } };
        await Eventually.Async(async () =>
        {
            using var answer = await http.GetAsync($"{service.Url}/api/approvals/{id}");
            return answer.StatusCode == HttpStatusCode.Unauthorized;
        });
    }
}
