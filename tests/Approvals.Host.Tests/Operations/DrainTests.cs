using Approvals.Actors.Cluster;
using Approvals.Application.Lifecycle;
using Approvals.Host.Configuration;
using Approvals.Host.Operations;
using Approvals.Host.Tests.Support;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Host.Tests.Operations;

public sealed class DrainTests : IDisposable
{
    private readonly ManualTime time = new();
    private readonly DrainState drain = new();
    private readonly FakeLifetime lifetime = new();
    private readonly NodeLifecycle lifecycle = new();
    private readonly FakeServer server = new();
    private readonly FakeNode node = new();
    private readonly HostShutdown shutdown;
    private readonly DrainingLifetime draining;

    public DrainTests()
    {
        shutdown = new(drain, new ClusterOptions { DrainDelay = TimeSpan.FromSeconds(5) }, server, lifetime, time);
        draining = new(drain, lifecycle, node, lifetime, NullLogger<DrainingLifetime>.Instance);
    }

    public void Dispose()
    {
        draining.Dispose();
        shutdown.Dispose();
        drain.Dispose();
        lifetime.Dispose();
        lifecycle.Dispose();
        server.Dispose();
    }

    [Fact]
    public async Task Drain_serves_requests_during_the_drain_delay_and_then_ends_waiting_requests()
    {
        var drained = shutdown.DrainAsync();
        (drain.IsDraining, drain.IsEnding).ShouldBe((true, false));
        time.Advance(TimeSpan.FromSeconds(4));
        drain.IsEnding.ShouldBeFalse();
        time.Advance(TimeSpan.FromSeconds(1));
        await drained.WaitAsync(TimeSpan.FromSeconds(60));
        drain.IsEnding.ShouldBeTrue();
    }

    [Fact]
    public async Task Drain_has_no_delay_if_the_host_stops_itself()
    {
        lifetime.StopApplication();
        await shutdown.DrainAsync().WaitAsync(TimeSpan.FromSeconds(60));
        drain.IsEnding.ShouldBeTrue();
    }

    [Fact]
    public async Task Drain_stops_listening_before_the_running_requests_end()
    {
        await shutdown.StopListeningAsync();
        server.IsStopping.ShouldBeTrue();
        var finished = shutdown.FinishRequestsAsync();
        finished.IsCompleted.ShouldBeFalse();
        server.EndRequests();
        await finished.WaitAsync(TimeSpan.FromSeconds(60));
    }

    [Fact]
    public async Task Signal_stops_the_node_first_and_then_the_host()
    {
        lifetime.Start();
        draining.Leave().ShouldBeTrue();
        drain.IsDraining.ShouldBeTrue();
        (drain.IsEnding, lifetime.Stopped, node.IsStopping).ShouldBe((false, false, true));
        node.End();
        SpinWait.SpinUntil(() => lifetime.Stopped, TimeSpan.FromSeconds(60)).ShouldBeTrue();
    }

    [Fact]
    public void Signal_before_the_start_stops_the_host_at_once()
    {
        draining.Leave().ShouldBeTrue();
        (lifetime.Stopped, node.IsStopping).ShouldBe((true, false));
    }

    [Fact]
    public void Second_signal_is_not_handled_so_that_it_ends_the_process()
    {
        draining.Leave().ShouldBeTrue();
        draining.Leave().ShouldBeFalse();
    }

    [Fact]
    public async Task Host_that_stops_itself_drains_and_leaves_the_cluster()
    {
        await draining.WaitForStartAsync(CancellationToken.None);
        lifetime.StopApplication();
        (drain.IsDraining, drain.IsEnding, lifecycle.Leaving.IsCancellationRequested).ShouldBe((true, true, true));
    }

    private sealed class FakeNode : INodeStop
    {
        private readonly TaskCompletionSource ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool IsStopping { get; private set; }

        public Task RunAsync()
        {
            IsStopping = true;
            return ended.Task;
        }

        public void End() => ended.SetResult();
    }

    private sealed class FakeServer : IServer
    {
        private readonly TaskCompletionSource ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool IsStopping { get; private set; }

        public IFeatureCollection Features { get; } = new FeatureCollection();

        public void EndRequests() => ended.SetResult();

        public Task StartAsync<TContext>(IHttpApplication<TContext> application, CancellationToken cancellationToken)
            where TContext : notnull => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken)
        {
            IsStopping = true;
            return ended.Task.WaitAsync(cancellationToken);
        }

        public void Dispose()
        {
        }
    }
}
