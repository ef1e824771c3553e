using System.Threading.Channels;
using Akka.Actor;
using Akka.Actor.Dsl;
using Approvals.Actors.Tests.Support;

namespace Approvals.Actors.Tests;

/// <summary>Every test in virtual time relies on a complete drain. These tests fail if an update of .NET, Akka or xUnit lets work escape.</summary>
[Collection(InVirtualTime.Name)]
public sealed class TestDispatcherTests
{
    private const int Hops = 2_000;

    [Fact]
    public async Task Drain_waits_for_work_that_moves_between_an_actor_and_tasks()
    {
        using var system = ActorSystem.Create("drained", TestDispatcher.Settings + Patience.Settings);
        var echo = system.ActorOf(actor => actor.Receive<int>((number, context) => context.Sender.Tell(number, context.Self)));
        var channel = Channel.CreateUnbounded<int>();
        var work = Parallel.ForEachAsync(channel.Reader.ReadAllAsync(), async (hop, token) => (await echo.Ask<int>(hop, token)).ShouldBe(hop));
        var writing = WriteAsync(channel.Writer);
        await TestDispatcher.DrainAsync();
        (writing.IsCompletedSuccessfully, work.IsCompletedSuccessfully).ShouldBe((true, true));
    }

    [Fact]
    public async Task Drain_ends_after_a_queued_task_ran_inline()
    {
        var work = Task.Run(RunInline);
        await TestDispatcher.DrainAsync();
        work.IsCompletedSuccessfully.ShouldBeTrue();

        static void RunInline()
        {
            for (var i = 0; i < Hops; i++)
                Task.Run(() => { }).Wait();
        }
    }

    [Fact]
    public async Task Drain_waits_for_every_single_work_item()
    {
        for (var i = 0; i < Hops; i++)
        {
            var work = Task.Run(() => Thread.SpinWait(100));
            await TestDispatcher.DrainAsync();
            work.IsCompleted.ShouldBeTrue();
        }
    }

    [Fact]
    public async Task Continuation_in_the_context_of_the_test_runs_on_the_thread_pool()
    {
        await Task.Yield();
        Thread.CurrentThread.IsThreadPoolThread.ShouldBeTrue();
    }

    private static async Task WriteAsync(ChannelWriter<int> writer)
    {
        for (var hop = 0; hop < Hops; hop++)
        {
            await Task.Yield();
            await writer.WriteAsync(hop);
        }

        writer.Complete();
    }
}
