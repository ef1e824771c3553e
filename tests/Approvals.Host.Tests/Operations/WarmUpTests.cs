using Approvals.Application.Gateway;
using Approvals.Application.Lifecycle;
using Approvals.Application.Silence;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Host.Operations;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Http.Authentication;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Host.Tests.Operations;

[Trait("Tier", "CI")]
public sealed class WarmUpTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    [Fact]
    public async Task Warm_up_uses_the_whole_service_and_stores_nothing()
    {
        await using var service = new Service("sqlite", null);
        await service.Services.GetRequiredService<Readiness>().WhenWarm.WaitAsync(Patience);
        service.Services.GetServices<IHostedService>().OfType<WarmUp>().Single().Failure.ShouldBeNull();
        var auditor = User.Of("auditor@example.com", ["auditor"]);
        var counted = (await service.GetAsync(auditor, "/api/approvals/statistics")).Expect(200);
        counted.Json.GetProperty("total").GetInt32().ShouldBe(0);
        (await service.GetAsync(auditor, "/api/approvals/pending")).Expect(200).Text.ShouldNotContain("Warm-up");
    }

    [Fact]
    public async Task Timeout_of_the_warm_up_passes_every_stage_and_stores_nothing()
    {
        await using var service = new Service("sqlite", null);
        await service.Services.GetRequiredService<Readiness>().WhenWarm.WaitAsync(Patience);
        var stage = Some.Request(min: 1).Stages[0];
        var request = Some.Request(action: TimeoutAction.Approve) with { Stages = [stage, stage with { Name = "second" }] };
        var reader = service.Services.GetRequiredService<ISilenceEvidenceReader>();

        var state = await service.Services.GetRequiredService<DryRun>().TimeOutAsync(request, Some.Ann, reader.ReadAsync, default);

        state.ShouldBeOfType<Domain.Approval.Decided>().Decision.Outcome.ShouldBe(Outcome.Approved);
        state.Stage.ShouldBe(1);
        (await service.GetAsync(User.Of("auditor@example.com", ["auditor"]), $"/api/approvals/{state.Id}")).Expect(404);
    }

    [Fact]
    public async Task Pages_are_warmed_up_with_and_without_requests_and_store_nothing()
    {
        await using var service = new Service("sqlite", null, ("Testing:SkipPageWarmUp", "false"));
        var atStart = service.Services.GetServices<IHostedService>().OfType<PageWarmUp>().Single();
        await atStart.ExecuteTask!.WaitAsync(Patience);
        atStart.Failure.ShouldBeNull();
        var user = User.Of("olivia@example.com", ["requester", "operator"]);
        await service.CreateAsync(user, new { title = "Deploy" });

        using var again = ActivatorUtilities.CreateInstance<PageWarmUp>(service.Services);
        await again.StartAsync(default);
        await again.ExecuteTask!.WaitAsync(Patience);

        again.Failure.ShouldBeNull();
        (await service.GetAsync(user, "/api/people")).Expect(200).Text.ShouldNotContain("warm-up");
    }

    [Theory]
    [InlineData("RateLimits:PermitsPerMinute", "1")]
    [InlineData("AllowedHosts", "approvals.example.com")]
    [InlineData("PublicUrl", "https://approvals.example.com/")]
    public async Task Warm_up_succeeds_with_settings_that_restrict_callers(string key, string value)
    {
        await using var service = new Service("sqlite", null, (key, value));
        await service.Services.GetRequiredService<Readiness>().WhenWarm.WaitAsync(Patience);
        service.Services.GetServices<IHostedService>().OfType<WarmUp>().Single().Failure.ShouldBeNull();
    }

    [Fact]
    public async Task Warm_up_that_fails_does_not_prevent_readiness()
    {
        using var drain = new DrainState();
        var readiness = new Readiness(new FakeReader(), drain);
        var pipeline = new PipelineAccessor();
        await using var services = new ServiceCollection().BuildServiceProvider();
        var app = new ApplicationBuilder(services);
        pipeline.Configure(inner => inner.Run(_ => throw new InvalidOperationException("broken")))(app);
        app.Build();
        using var warmUp = new WarmUp(
            pipeline, readiness, new DryRun(null!, TimeProvider.System), new AuthOptions(), services.GetRequiredService<IServiceScopeFactory>(), TimeProvider.System,
            NullLogger<WarmUp>.Instance);
        await warmUp.StartAsync(default);
        readiness.MarkSchemaPrepared();
        await readiness.WhenWarm.WaitAsync(Patience);
        warmUp.Failure!.Message.ShouldBe("broken");
        (await readiness.CheckAsync(default)).IsReady.ShouldBeTrue();
    }
}
