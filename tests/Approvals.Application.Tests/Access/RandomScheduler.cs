namespace Approvals.Application.Tests.Access;

/// <summary>Runs continuations on one thread, in an order that the seed decides.</summary>
internal sealed class RandomScheduler(Random random) : SynchronizationContext
{
    private readonly List<(SendOrPostCallback Callback, object? State)> ready = [];

    public override void Post(SendOrPostCallback d, object? state) => ready.Add((d, state));

    /// <summary>Runs the work until no continuation is left, and returns its completed task.</summary>
    public Task RunAsync(Func<Task> work)
    {
        var outer = Current;
        SetSynchronizationContext(this);
        try
        {
            var task = work();
            while (ready.Count > 0)
            {
                var at = random.Next(ready.Count);
                var (callback, state) = ready[at];
                ready.RemoveAt(at);
                callback(state);
            }

            task.IsCompleted.ShouldBeTrue("a call is waiting for something that will never happen");
            return task;
        }
        finally
        {
            SetSynchronizationContext(outer);
        }
    }
}
