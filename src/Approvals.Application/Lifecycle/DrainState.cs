namespace Approvals.Application.Lifecycle;

/// <summary>
/// How far this node has left. First it is not ready any more. After the drain delay, when load balancers have noticed that, waiting requests are
/// answered and have to be repeated.
/// </summary>
public sealed class DrainState : IDisposable
{
    private readonly CancellationTokenSource ending = new();
    private volatile bool isDraining;

    /// <summary>The node is not ready any more, but still serves everything.</summary>
    public bool IsDraining => isDraining;

    /// <summary>Requests that wait for something are answered now.</summary>
    public bool IsEnding => ending.IsCancellationRequested;

    public CancellationToken Ending => ending.Token;

    public void Begin() => isDraining = true;

    public void End()
    {
        Begin();
        ending.Cancel();
    }

    public void Dispose() => ending.Dispose();
}
