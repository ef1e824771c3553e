using Approvals.Actors.Changes;
using Approvals.Actors.Tests.Support;
using Approvals.Application;
using Approvals.Application.Changes;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests.Changes;

[Collection(InVirtualTime.Name)]
public sealed class ReconciliationTests : IAsyncLifetime
{
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 1, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly Copy people = new("people");
    private readonly Copy keys = new("keys");
    private readonly Reconciliation reconciliation;

    public ReconciliationTests() => reconciliation = new Reconciliation([people, keys], new BackgroundLoop(time, NullLogger<BackgroundLoop>.Instance), time);

    public Task InitializeAsync() => reconciliation.StartAsync(CancellationToken.None);

    public async Task DisposeAsync()
    {
        await reconciliation.StopAsync(CancellationToken.None);
        reconciliation.Dispose();
    }

    [Fact]
    public async Task Data_is_read_at_the_start_after_a_signal_and_regularly()
    {
        await time.PassUntil(TimeSpan.FromMilliseconds(1), () => people.Reads == 1, "the first read");
        var started = time.GetUtcNow();
        reconciliation.Raise("people");
        reconciliation.Raise("people");
        reconciliation.Raise("something of a newer version");
        await time.PassUntil(TimeSpan.FromMilliseconds(50), () => people.Reads == 2, "the read after the signal");
        (time.GetUtcNow() - started).ShouldBeLessThan(TimeSpan.FromSeconds(0.5));
        keys.Reads.ShouldBe(1);

        started = time.GetUtcNow();
        await time.PassUntil(TimeSpan.FromMilliseconds(50), () => people.Reads == 3, "the next regular read");
        (time.GetUtcNow() - started).ShouldBeInRange(TimeSpan.FromSeconds(2.5), TimeSpan.FromSeconds(3.5));
    }

    [Fact]
    public async Task Reconciler_that_fails_is_called_again_and_delays_no_other()
    {
        people.IsFailing = true;
        await time.PassUntil(TimeSpan.FromMilliseconds(50), () => people.Reads > 3 && keys.Reads > 1, "both are read several times");
    }

    private sealed class Copy(string name) : IReconciler
    {
        private int reads;

        public string Name => name;

        public int Reads => Volatile.Read(ref reads);

        public bool IsFailing { get; set; }

        public Task ReconcileAsync(CancellationToken cancellationToken)
        {
            Interlocked.Increment(ref reads);
            return IsFailing ? Task.FromException(new InvalidOperationException("away")) : Task.CompletedTask;
        }
    }
}
