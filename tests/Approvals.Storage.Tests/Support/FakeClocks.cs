using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Storage.Tests.Support;

internal static class FakeClocks
{
    /// <summary>Advances the clock in steps of a second until the task has ended, and returns its outcome.</summary>
    public static async Task AdvanceUntilAsync(this FakeTimeProvider time, Task task)
    {
        await Eventually.Async(() =>
        {
            time.Advance(TimeSpan.FromSeconds(1));
            return task.IsCompleted;
        });
        await task;
    }
}
