using Approvals.Actors.Tests.Support;
using Approvals.Application;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests;

[Collection(InVirtualTime.Name)]
public sealed class BackgroundLoopTests
{
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(50);

    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 1, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly CollectingLogger<BackgroundLoop> log = new();
    private readonly BackgroundLoop loop;

    public BackgroundLoopTests() => loop = new BackgroundLoop(time, log);

    [Fact]
    public async Task Work_starts_only_after_the_schema_is_prepared()
    {
        var (schema, runs) = (new SchemaGate(), 0);
        var gated = new BackgroundLoop(time, log, schema);
        using var stop = new CancellationTokenSource();
        var stopped = gated.RunAsync("stopped", _ => Task.FromResult(++runs), stop.Token);
        var waiting = gated.RunAsync("waiting", _ => Task.FromResult(++runs), CancellationToken.None);

        await stop.CancelAsync();
        await stopped;
        runs.ShouldBe(0);

        schema.Open();
        await waiting;
        runs.ShouldBe(1);
    }

    [Fact]
    public async Task Failed_work_is_restarted_until_it_completes()
    {
        var runs = 0;
        var running = loop.RunAsync("work", _ => ++runs < 5 ? throw new InvalidOperationException("again") : Task.CompletedTask, CancellationToken.None);
        await time.PassUntil(Step, () => running.IsCompleted, "the fifth run ends well");
        runs.ShouldBe(5);
        log.Warnings.Count().ShouldBe(4);
    }

    [Fact]
    public async Task Restart_delay_grows_to_five_seconds_and_is_reset_after_a_healthy_run()
    {
        var starts = new List<DateTimeOffset>();
        using var stop = new CancellationTokenSource();
        var running = loop.RunAsync(
            "work",
            async cancellationToken =>
            {
                starts.Add(time.GetUtcNow());
                if (starts.Count == 10)
                    await Task.Delay(TimeSpan.FromSeconds(31), time, cancellationToken);
                throw new InvalidOperationException("again");
            },
            stop.Token);
        // Longer steps, because this takes more than a minute of virtual time.
        await time.PassUntil(5 * Step, () => starts.Count == 12, "it starts again and again");
        await stop.CancelAsync();
        await running;
        var pauses = starts.Zip(starts.Skip(1), (one, next) => next - one).ToList();
        pauses.Max().ShouldBeLessThan(TimeSpan.FromSeconds(33));
        pauses[..9].Max().ShouldBeInRange(TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(6));
        pauses[0].ShouldBeLessThan(TimeSpan.FromSeconds(1));
        pauses[10].ShouldBeLessThan(TimeSpan.FromSeconds(1), "the time in which it ran well counts");
    }

    [Fact]
    public async Task Cancellation_inside_the_work_is_a_failure_and_a_requested_stop_is_not()
    {
        var runs = 0;
        using var stop = new CancellationTokenSource();
        var running = loop.RunAsync(
            "work",
            cancellationToken => ++runs == 1 ? throw new TaskCanceledException("a request took too long") : Never.Async(cancellationToken),
            stop.Token);
        await time.PassUntil(Step, () => runs == 2, "it starts again");
        await stop.CancelAsync();
        await running;
        log.Warnings.Count().ShouldBe(1);
    }
}
