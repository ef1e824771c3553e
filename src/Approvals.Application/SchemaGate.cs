namespace Approvals.Application;

/// <summary>
/// Opens when the database is prepared. Until then, queries could miss rows, so the node joins no cluster, runs no background work and
/// answers only calls that need no database.
/// </summary>
public sealed class SchemaGate
{
    private readonly TaskCompletionSource opened = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public bool IsOpen => opened.Task.IsCompleted;

    public Task WhenOpen => opened.Task;

    public void Open() => opened.TrySetResult();
}
