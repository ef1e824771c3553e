using System.Collections.Concurrent;
using Approvals.Samples.Tests.Conformance;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests;

/// <summary>How the Argo container starts its action. Each test has its own server, which it may freeze.</summary>
[Trait("Tier", "Release")]
public sealed class ArgoStartTests : IAsyncLifetime
{
    private const string Current = "current";
    private const string Previous = "previous";
    private const string Action = "deploying";
    private const string FreezeReason = "Checkout is down.";

    private static readonly string Operator = Tokens.Create("root@example.com", ["operator"], []);

    private readonly HttpClient http = new();
    private LiveService service = null!;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        http.Dispose();
        if (service is not null)
            await service.DisposeAsync();
    }

    [Theory]
    [InlineData(Current)]
    [InlineData(Previous)]
    public async Task Freeze_between_the_decision_and_the_start_is_reported_and_the_action_runs_once_after_the_lift(string version)
    {
        await StartServerAsync(version);
        var freeze = new Lazy<Task<string>>(FreezeAsync);
        var keys = new ConcurrentQueue<string>();
        await using var proxy = await StartProxyAsync(async request =>
        {
            if (!request.Path.Value!.EndsWith("/start", StringComparison.Ordinal))
                return;
            keys.Enqueue(request.Headers["Idempotency-Key"].ToString());
            await freeze.Value;
        });
        var url = ("APPROVALS_URL", proxy.Urls.Single());
        var engine = Path.Combine(LiveService.Root, "tests/Approvals.Samples.Tests/Engines/argo_engine.py");
        await using var run = Sample.Start(service, Sample.Python, [engine, "argo/workflow.yaml", "4711"], url);

        var id = (await service.ApproveAsync("Deploy 4711")).GetProperty("id").GetString()!;
        await Eventually.Async(() => freeze.IsValueCreated, because: "the sample did not call start");
        await LiftOnceReportedAsync(run, await freeze.Value);

        (await service.GetAsync(id)).GetProperty("collectedAt").GetString().ShouldNotBeNull();
        keys.Distinct(StringComparer.Ordinal).ShouldHaveSingleItem();
    }

    private Task StartServerAsync(string version)
    {
        service = version == Current ? new LiveService() : new LiveService { HostAssembly = ReleasedServer.Previous };
        return service.InitializeAsync();
    }

    private Task<WebApplication> StartProxyAsync(Func<HttpRequest, Task> before) => FakeProxy.StartAsync(app => app.Run(async context =>
    {
        await before(context.Request);
        await RelayAsync(context);
    }));

    private async Task RelayAsync(HttpContext context)
    {
        var url = service.Url + context.Request.Path + context.Request.QueryString;
        var answer = await Relay.SendAsync(http, context, url, await Relay.ReadBodyAsync(context));
        await answer.WriteAsync(context);
    }

    /// <returns>The ID of the freeze.</returns>
    private async Task<string> FreezeAsync() =>
        (await service.SendAsync(HttpMethod.Post, "/api/freezes", new { reason = FreezeReason }, Operator)).GetProperty("id").GetString()!;

    /// <summary>Verifies that the program says why it waits, and acts once after the lift.</summary>
    private async Task LiftOnceReportedAsync(Sample run, string freeze)
    {
        await Eventually.Async(() => run.Output.Contains(FreezeReason, StringComparison.Ordinal), because: "the freeze was not reported");
        run.Output.ShouldNotContain(Action);
        using var lift = new HttpRequestMessage(HttpMethod.Delete, $"{service.Url}/api/freezes/{freeze}");
        lift.Headers.Add("Authorization", "Bearer " + Operator);
        using var lifted = await http.SendAsync(lift);
        lifted.EnsureSuccessStatusCode();
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.Split('\n').Count(line => line == Action).ShouldBe(1, run.Output);
    }
}
