using Approvals.Actors.Cluster;
using Approvals.Actors.Tests.Support;
using Microsoft.Extensions.Hosting;

namespace Approvals.Actors.Tests.ClusterMembership;

public sealed class ProcessExitTests
{
    [Fact]
    public async Task Exit_stops_the_host_at_once_and_kills_the_process_within_3_s_if_the_host_does_not_end()
    {
        var lifetime = new Lifetime();
        var killed = new TaskCompletionSource<TimeSpan>();
        var log = new CollectingLogger<ProcessExit>();
        var started = TimeProvider.System.GetTimestamp();
        var exit = new ProcessExit(lifetime, log, () => killed.SetResult(TimeProvider.System.GetElapsedTime(started)));
        exit.IsEnding.ShouldBeFalse();
        exit.End("it was downed");
        exit.End("another reason");
        exit.IsEnding.ShouldBeTrue("so that it is started again");
        await lifetime.Stopped.Task.WaitAsync(TimeSpan.FromSeconds(2));
        (await killed.Task.WaitAsync(TimeSpan.FromSeconds(10))).ShouldBeGreaterThan(TimeSpan.FromSeconds(2), "the host has this time to answer its waiters");
        ProcessExit.Limit.ShouldBeLessThan(TimeSpan.FromSeconds(3));
        log.Warnings.ShouldHaveSingleItem().ShouldContain("it was downed");
    }

    private sealed class Lifetime : IHostApplicationLifetime
    {
        public TaskCompletionSource Stopped { get; } = new();

        public CancellationToken ApplicationStarted => default;

        public CancellationToken ApplicationStopping => default;

        public CancellationToken ApplicationStopped => default;

        public void StopApplication() => Stopped.TrySetResult();
    }
}
