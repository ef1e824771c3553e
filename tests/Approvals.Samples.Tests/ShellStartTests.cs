using System.Collections.Concurrent;
using Approvals.Client;
using Approvals.Samples.Tests.Conformance;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests;

/// <summary>How <c>approved.sh</c> and the Argo container start their action. Each test has its own server, which it may freeze.</summary>
[Trait("Tier", "System")]
public sealed class ShellStartTests : IAsyncLifetime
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
    [InlineData(Current, "shell")]
    [InlineData(Current, "argo")]
    [InlineData(Previous, "shell")]
    [InlineData(Previous, "argo")]
    public async Task Freeze_between_the_decision_and_the_start_is_reported_and_the_action_runs_once_after_the_lift(
        string version, string sample)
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
        await using var run = sample == "shell"
            ? StartScript(url)
            : Sample.Start(service, Sample.Python, [engine, "argo/workflow.yaml", "4711"], url);

        var id = (await service.ApproveAsync("Deploy 4711")).GetProperty("id").GetString()!;
        await Eventually.Async(() => freeze.IsValueCreated, because: "the sample did not call start");
        await LiftOnceReportedAsync(run, await freeze.Value);

        (await service.GetAsync(id)).GetProperty("collectedAt").GetString().ShouldNotBeNull();
        keys.Distinct(StringComparer.Ordinal).ShouldHaveSingleItem();
    }

    [Fact]
    public Task Script_refuses_an_older_server() => LiveService.WithReleasedAsync(ReleasedServer.Of("0.6.0"), async older =>
    {
        foreach (var variable in (string[])["APPROVAL_KEY", "APPROVAL_RUN_KEY"])
        {
            await using var run = Sample.Start(older, "sh", ["shell/approved.sh", "Deploy 4711", "echo", Action], (variable, variable));

            (await run.ExitAsync()).ShouldBe(1, run.Output);
            run.Output.ShouldContain("The server is older than version 0.7.0");
            run.Output.ShouldNotContain(Action);
        }
    });

    [Fact]
    public async Task Replay_of_a_used_approval_waits_for_the_end_of_a_freeze()
    {
        await StartServerAsync(Current);
        var key = ("APPROVAL_KEY", "deploy-4711");
        await using var first = StartScript(key);
        var id = (await first.AskedAsync())[0];
        await service.DecideAsync(id);
        (await first.ExitAsync()).ShouldBe(0, first.Output);
        await service.SendAsync(HttpMethod.Post, $"/api/approvals/{id}/collect", null, LiveService.ApiKey);
        var freeze = await FreezeAsync();

        await using var poll = StartScript(key, ("APPROVAL_LOOK", "once"));

        (await poll.ExitAsync()).ShouldBe(13, poll.Output);
        poll.Output.ShouldNotContain(Action);
        await using var replay = StartScript(key);
        await LiftOnceReportedAsync(replay, freeze);
    }

    [Fact]
    public async Task Withdrawn_request_is_not_resumed()
    {
        await StartServerAsync(Current);
        var agents = new ConcurrentQueue<string>();
        await using var proxy = await StartProxyAsync(request =>
        {
            agents.Enqueue(request.Headers.UserAgent.ToString());
            return Task.CompletedTask;
        });
        var key = ("APPROVAL_RUN_KEY", "deploy-4711");
        await using var withdrawal = StartScript(key, ("APPROVAL_LOOK", "withdraw"), ("APPROVALS_URL", proxy.Urls.Single()));
        (await withdrawal.ExitAsync()).ShouldBe(12, withdrawal.Output);
        var id = (await withdrawal.AskedAsync())[0];

        await using var again = StartScript(key);

        (await again.AskedAsync())[0].ShouldNotBe(id);
        var release = typeof(ApprovalsClient).Assembly.GetName().Version!.ToString(3);
        agents.Distinct(StringComparer.Ordinal).ShouldBe(["approvals-shell/" + release]);
        (await service.GetAsync(id)).GetProperty("decision").GetProperty("reasonCode").GetString().ShouldBe("withdrawn");
    }

    [Fact]
    public async Task Lost_answer_to_a_start_still_runs_the_command()
    {
        await StartServerAsync(Current);
        await using var link = new TcpLink(new Uri(service.Url).Port);
        await using var run = StartScript(("APPROVALS_URL", $"http://127.0.0.1:{link.Port}"));
        var id = (await run.AskedAsync())[0];
        var isLost = link.LoseAnswerTo($"POST /api/approvals/{id}/start");

        await service.DecideAsync(id);

        await isLost;
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldContain(Action);
    }

    [Theory]
    [InlineData(StatusCodes.Status200OK)]
    [InlineData(StatusCodes.Status302Found)]
    public async Task Sign_in_page_or_redirect_in_place_of_a_start_stops_the_script(int status)
    {
        await StartServerAsync(Current);
        await using var proxy = await FakeProxy.StartAsync(app =>
        {
            app.MapPost("/api/approvals/{id}/start", () =>
                status == StatusCodes.Status200OK ? Results.Content("<html>Sign in.</html>", "text/html") : Results.Redirect("/sign-in"));
            app.MapFallback(RelayAsync);
        });
        await using var run = StartScript(("APPROVALS_URL", proxy.Urls.Single()));

        await service.DecideAsync((await run.AskedAsync())[0]);

        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldMatch("did not include the status|A proxy intercepted the call");
        run.Output.ShouldNotContain(Action);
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

    private Sample StartScript(params (string Name, string Value)[] environment) =>
        Sample.Start(service, "sh", ["shell/approved.sh", "Deploy 4711", "echo", Action], environment);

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
