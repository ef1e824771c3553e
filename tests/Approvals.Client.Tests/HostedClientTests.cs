using System.Reflection;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Http.Resilience;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using NSubstitute;
using NSubstitute.ExceptionExtensions;
using Polly.CircuitBreaker;

namespace Approvals.Client.Tests;

/// <summary>The client in an application with dependency injection, logging and the standard resilience handler.</summary>
public sealed class HostedClientTests : IAsyncLifetime
{
    private static readonly CreateApproval Request = new() { Title = "Deploy" };

    private readonly ServiceCollection services = new();
    private readonly FakeTimeProvider handlerTime = new();
    private FakeService server = null!;

    public async Task InitializeAsync()
    {
        server = await FakeService.StartAsync();
        services.AddSingleton<TimeProvider>(handlerTime).AddFakeLogging().AddApprovalsClient(options =>
        {
            options.Address = server.Address;
            options.MaxDelay = TimeSpan.FromMilliseconds(10);
        });
    }

    public async Task DisposeAsync() => await server.DisposeAsync();

    [Fact]
    public void Interface_has_every_call_of_the_client() =>
        typeof(ApprovalsClient).GetMethods(BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly)
            .ShouldBe(typeof(ApprovalsClient).GetInterfaceMap(typeof(IApprovalsClient)).TargetMethods, ignoreOrder: true);

    [Fact]
    public async Task Mock_replaces_the_registered_client()
    {
        var mock = Substitute.For<IApprovalsClient>();
        mock.AskAsync(null!).ThrowsAsyncForAnyArgs(new ApprovalsException("Rejected", null, null, null));
        await using var provider = services.AddSingleton(mock).BuildServiceProvider();

        await Should.ThrowAsync<ApprovalsException>(() => provider.GetRequiredService<IApprovalsClient>().AskAsync(Request));

        server.Requests.ShouldBeEmpty();
    }

    [Fact]
    public async Task Mock_runs_the_action()
    {
        var mock = Substitute.For<IApprovalsClient>();
        mock.RunAsync(null!, null!).ReturnsForAnyArgs(call => call.Arg<Func<Approval, CancellationToken, Task>>()(null!, default));
        var action = Substitute.For<Func<Approval, CancellationToken, Task>>();

        await mock.RunAsync(Request, action);

        action.ReceivedCalls().ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Retry_link_and_start_are_logged()
    {
        var link = new TaskCompletionSource<Uri>();
        services.Configure<ApprovalsClientOptions>(options => options.OnAsked = (_, page) => link.SetResult(page));
        await using var provider = services.BuildServiceProvider();
        server.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503));

        var ask = provider.GetRequiredService<IApprovalsClient>().AskAsync(Request);
        var id = await server.PolledApprovalAsync();
        (await link.Task).ShouldBe(new Uri(server.Address, $"approvals/{id}"));
        server.Decide(id, "approved");
        await ask;

        var log = provider.GetFakeLogCollector().GetSnapshot().Where(entry => entry.Category == typeof(ApprovalsClient).FullName).ToList();
        log.Select(entry => entry.Id.Name).ShouldBe(["Retrying", "Asked", "Started"]);
        log[1].GetStructuredStateValue("Link").ShouldBe($"{await link.Task}");
    }

    [Fact]
    public void Logger_replaces_standard_error_but_not_a_callback()
    {
        var options = new ApprovalsClientOptions { Logger = Substitute.For<ILogger>() };

        options.OnWait.ShouldBeNull();
        (options with { OnWait = _ => { } }).OnWait.ShouldNotBeNull();
    }

    [Fact]
    public async Task Polls_are_shorter_than_the_timeout_of_the_standard_handler()
    {
        services.ConfigureHttpClientDefaults(http => http.AddStandardResilienceHandler());
        await using var provider = services.BuildServiceProvider();

        var ask = provider.GetRequiredService<IApprovalsClient>().AskAsync(Request);
        server.Decide(await server.PolledApprovalAsync(), "approved");
        await ask;

        Polls().ShouldHaveSingleItem().ShouldBe("?wait=7");
        new HttpStandardResilienceOptions().AttemptTimeout.Timeout.ShouldBeGreaterThan(TimeSpan.FromSeconds(7));
    }

    [Fact]
    public async Task Wait_with_the_applications_own_HttpClient_outlasts_the_handlers_timeout()
    {
        services.AddHttpClient("own", http => http.BaseAddress = server.Address).AddStandardResilienceHandler();
        await using var provider = services.BuildServiceProvider();
        var client = new ApprovalsClient(provider.GetRequiredService<IHttpClientFactory>().CreateClient("own"));

        var ask = client.AskAsync(Request);
        var id = await server.PolledApprovalAsync();
        handlerTime.Advance(TimeSpan.FromSeconds(40));
        await Eventually.Async(() => Polls().Contains("?wait=7", StringComparer.Ordinal));
        server.Decide(id, "approved");

        (await ask).Id.ShouldBe(id);
    }

    [Fact]
    public async Task Open_circuit_is_an_outage()
    {
        var circuit = new CircuitBreakerManualControl(isIsolated: true);
        services.AddApprovalsClient().AddStandardResilienceHandler(handler => handler.CircuitBreaker.ManualControl = circuit);
        await using var provider = services.BuildServiceProvider();
        var client = provider.GetRequiredService<IApprovalsClient>();
        var id = (await server.Client().CreateAsync(Request)).Id;
        server.Decide(id, "approved");

        var start = client.StartAsync(id);
        (await Should.ThrowAsync<ApprovalsException>(() => client.GetAsync(id))).Code.ShouldBe(ErrorCodes.Unavailable);
        await circuit.CloseAsync();

        (await start).Id.ShouldBe(id);
    }

    private IEnumerable<string> Polls() =>
        server.Requests.Where(request => request.Path.EndsWith("/decision", StringComparison.Ordinal)).Select(request => request.Query);
}
