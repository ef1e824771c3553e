namespace Approvals.Host.Operations;

public static class HostRun
{
    /// <summary>
    /// Runs the service until it is stopped. After a failed start, what had already started is stopped in order, because .NET logs background services
    /// that end in another way as fatal faults. A signal during the start is a normal stop.
    /// </summary>
    public static async Task RunToEndAsync(this WebApplication app)
    {
        await using (app)
        {
            try
            {
                await app.StartAsync();
            }
            catch (Exception fault)
            {
                var wasInterrupted = fault is OperationCanceledException && app.Lifetime.ApplicationStopping.IsCancellationRequested;
                // Whatever fails here too must not hide why the service did not start.
                await app.StopAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (wasInterrupted)
                    return;
                throw;
            }

            await app.WaitForShutdownAsync();
        }
    }
}
