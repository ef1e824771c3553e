using System.Net;
using Approvals.Actors;
using Approvals.Application.Journal;
using Approvals.Application.Lifecycle;
using Approvals.Application.Reading;
using Approvals.Host.Operations;
using Approvals.Host.Tests.Support;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;

namespace Approvals.Host.Tests.Operations;

public sealed class HealthTests : IAsyncLifetime
{
    private readonly FakeReader reader = new();
    private WebApplication app = null!;
    private HttpClient client = null!;
    private HealthCheckResult actors = HealthCheckResult.Healthy();

    public async Task InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseTestServer();
        builder.Services.AddSingleton<IApprovalReader>(reader).AddSingleton<DrainState>().AddSingleton<Readiness>();
        builder.Services.AddHealthChecks().AddCheck("actors", () => actors, [ApprovalsServiceCollectionExtensions.LivenessTag]);
        app = builder.Build();
        app.UseSecurityHeaders();
        app.MapHealth();
        await app.StartAsync();
        client = app.GetTestClient();
    }

    public async Task DisposeAsync()
    {
        client.Dispose();
        await app.DisposeAsync();
    }

    [Fact]
    public async Task Health_is_live_before_it_is_ready()
    {
        (await Get("/health/live")).Status.ShouldBe(HttpStatusCode.OK);
        var ready = await Get("/health/ready");
        ready.Status.ShouldBe(HttpStatusCode.ServiceUnavailable);
        ready.Body.ShouldContain("\"schema\":\"preparing\"");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Readiness_reports_whether_the_database_answers_during_a_migration(bool answers)
    {
        reader.Ping = _ => throw new JournalUnavailableException("The tables do not exist yet.");
        var readiness = new Readiness(reader, app.Services.GetRequiredService<DrainState>(), probe: new Probe(answers));

        var report = await readiness.CheckAsync(default);

        report.Database.ShouldBe(answers);
        report.IsReady.ShouldBeFalse();
    }

    [Fact]
    public async Task Health_is_not_live_when_the_actor_system_has_ended()
    {
        actors = HealthCheckResult.Unhealthy();
        var dead = await Get("/health/live");
        dead.Status.ShouldBe(HttpStatusCode.ServiceUnavailable);
        dead.Body.ShouldBe("""{"status":"not-live","parts":{"actors":"down"}}""");
    }

    [Fact]
    public async Task Health_is_ready_with_schema_and_database()
    {
        Prepared();
        var ready = await Get("/health/ready");
        ready.Status.ShouldBe(HttpStatusCode.OK);
        ready.Body.ShouldBe("""{"status":"ready","parts":{"schema":"prepared","database":"up","node":"serving"}}""");
    }

    [Fact]
    public async Task Health_is_not_ready_before_the_warm_up_has_ended()
    {
        app.Services.GetRequiredService<Readiness>().MarkSchemaPrepared();
        var ready = await Get("/health/ready");
        ready.Status.ShouldBe(HttpStatusCode.ServiceUnavailable);
        ready.Body.ShouldContain("\"node\":\"warming-up\"");
    }

    [Fact]
    public async Task Health_is_not_ready_while_the_database_fails()
    {
        Prepared();
        reader.Ping = _ => throw new JournalUnavailableException("down");
        var down = await Get("/health/ready");
        down.Status.ShouldBe(HttpStatusCode.ServiceUnavailable);
        down.Body.ShouldContain("\"database\":\"down\"");
        (await Get("/health/live")).Status.ShouldBe(HttpStatusCode.OK);
        reader.Ping = _ => Task.CompletedTask;
        (await Get("/health/ready")).Status.ShouldBe(HttpStatusCode.OK);
    }

    [Fact]
    public async Task Health_readiness_returns_503_if_the_database_never_answers()
    {
        Prepared();
        reader.Ping = _ => new TaskCompletionSource().Task;
        (await Get("/health/ready").WaitAsync(TimeSpan.FromSeconds(60))).Status.ShouldBe(HttpStatusCode.ServiceUnavailable);
    }

    [Fact]
    public async Task Health_is_not_ready_while_the_node_drains()
    {
        Prepared();
        app.Services.GetRequiredService<DrainState>().Begin();
        var ready = await Get("/health/ready");
        ready.Status.ShouldBe(HttpStatusCode.ServiceUnavailable);
        ready.Body.ShouldContain("\"node\":\"draining\"");
        (await Get("/health/live")).Status.ShouldBe(HttpStatusCode.OK);
    }

    [Fact]
    public async Task Health_response_has_nosniff_and_API_response_has_no_store()
    {
        using var health = await client.GetAsync("/health/live");
        health.Headers.GetValues("X-Content-Type-Options").ShouldBe(["nosniff"]);
        using var api = await client.GetAsync("/api/approvals/unknown");
        api.Headers.GetValues("Cache-Control").ShouldBe(["no-store"]);
    }

    private void Prepared()
    {
        var readiness = app.Services.GetRequiredService<Readiness>();
        readiness.MarkSchemaPrepared();
        readiness.MarkWarm();
    }

    private async Task<(HttpStatusCode Status, string Body)> Get(string path)
    {
        using var response = await client.GetAsync(path);
        return (response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    private sealed class Probe(bool answers) : IDatabaseProbe
    {
        public Task PingAsync(CancellationToken cancellationToken) =>
            answers ? Task.CompletedTask : Task.FromException(new JournalUnavailableException("down"));
    }
}
