namespace Approvals.Application;

/// <summary>Runs one call at a time for many callers. Each caller gets the result of a call that started after the caller asked.</summary>
public sealed class SharedCall(Func<Task> call)
{
    private readonly Lock gate = new();
    private bool isRunning;

    /// <summary>Shared by the callers that arrive while a call is running.</summary>
    private TaskCompletionSource? next;

    public Task RunAsync()
    {
        TaskCompletionSource completion;
        lock (gate)
        {
            completion = next ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
            if (isRunning)
                return completion.Task;
            isRunning = true;
        }

        _ = DrainAsync();
        return completion.Task;
    }

    private async Task DrainAsync()
    {
        while (TakeNext() is { } completion)
        {
            try
            {
                await call();
                completion.SetResult();
            }
            catch (Exception failure)
            {
                completion.SetException(failure);
            }
        }
    }

    private TaskCompletionSource? TakeNext()
    {
        lock (gate)
        {
            var taken = next;
            (next, isRunning) = (null, taken is not null);
            return taken;
        }
    }
}
