using Approvals.Actors.Cluster;
using Approvals.Actors.Tests.Support;
using Microsoft.Extensions.Hosting;

namespace Approvals.Actors.Tests.Cluster;

[Trait("Tier", "Release")]
public sealed class ProcessExitTests
{
    [Fact]
    public async Task Exit_stops_the_host_and_then_kills_the_process_if_the_host_does_not_end()
    {
        var lifetime = new Lifetime();
        var killed = new TaskCompletionSource<bool>();
        var log = new CollectingLogger<ProcessExit>();
        var exit = new ProcessExit(lifetime, log, () => killed.SetResult(lifetime.Stopped.Task.IsCompleted));
        exit.IsEnding.ShouldBeFalse();
        exit.End("it was downed");
        exit.End("another reason");
        exit.IsEnding.ShouldBeTrue("so that it is started again");
        (await killed.Task.WaitAsync(Patience.Deadline)).ShouldBeTrue("the host is stopped first");
        ProcessExit.Limit.TotalSeconds.ShouldBeInRange(2, 2.9, "the host needs time to answer its waiters, and a removed node must exit within 3 s");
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
