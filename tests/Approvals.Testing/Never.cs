namespace Approvals.Testing;

/// <summary>Stands in for an operation that hangs.</summary>
public static class Never
{
    /// <summary>A task that ends only when the token is canceled.</summary>
    public static Task Async(CancellationToken cancellationToken) => new TaskCompletionSource().Task.WaitAsync(cancellationToken);
}
