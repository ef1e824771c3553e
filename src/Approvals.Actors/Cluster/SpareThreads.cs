namespace Approvals.Actors.Cluster;

/// <summary>
/// Keeps the thread pool responsive while the database hangs. When a call times out, Npgsql sends its cancel request synchronously, which
/// blocks one thread per connection for seconds. The pool replaces only two threads per second, so Akka's heartbeats would stop, and a
/// healthy node would be downed. A permanently larger pool would take CPU time from the database under load.
/// </summary>
internal sealed class SpareThreads
{
    /// <summary>More than the number of connections that a node can open.</summary>
    private const int Count = 64;

    /// <summary>The pool belongs to the process, in which tests run several nodes.</summary>
    private static readonly Lock Gate = new();

    private bool isReserved;

    public void Reserve()
    {
        if (isReserved)
            return;

        isReserved = TryChangeMinimum(Count);
    }

    public void Release()
    {
        if (!isReserved)
            return;

        isReserved = !TryChangeMinimum(-Count);
    }

    private static bool TryChangeMinimum(int change)
    {
        lock (Gate)
        {
            ThreadPool.GetMinThreads(out var workers, out var completionPorts);
            return ThreadPool.SetMinThreads(workers + change, completionPorts);
        }
    }
}
