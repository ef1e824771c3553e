using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests.Support;

internal static class VirtualTime
{
    private const int MaxSteps = 10_000;

    /// <summary>Advances virtual time in steps until the condition holds. It drains the dispatcher before the first step and after each step.</summary>
    /// <param name="because">The condition in words, for the message of the <see cref="TimeoutException"/>.</param>
    public static async Task PassUntil(this FakeTimeProvider time, TimeSpan step, Func<bool> condition, string because)
    {
        await TestDispatcher.DrainAsync();
        for (var steps = 0; !condition(); steps++)
        {
            if (steps == MaxSteps)
                throw new TimeoutException($"Not within {MaxSteps * step} of virtual time: {because}");
            await time.Pass(step);
        }
    }

    /// <summary>Advances virtual time in one step, and drains the dispatcher before and after the step.</summary>
    public static async Task Pass(this FakeTimeProvider time, TimeSpan step)
    {
        await TestDispatcher.DrainAsync();
        time.Advance(step);
        await TestDispatcher.DrainAsync();
    }
}
