using Approvals.Domain.Holds;

namespace Approvals.Application.Holds;

/// <summary>The freezes as this node last read them. Safety does not depend on it, because commits check the freezes themselves.</summary>
public sealed class FreezeCache
{
    private readonly IFreezeStore store;
    private readonly OccurrenceWriter? occurrences;

    /// <summary>Reads run one at a time, so an older set never replaces a newer one.</summary>
    private readonly SharedCall reads;

    private volatile FreezeSet current = FreezeSet.None;

    private volatile TaskCompletionSource nextChange = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public FreezeCache(IFreezeStore store, OccurrenceWriter? occurrences = null)
    {
        this.store = store;
        this.occurrences = occurrences;
        reads = new SharedCall(LoadAsync);
    }

    /// <summary>Raised when a read finds that a freeze was added, was lifted or has expired. Handlers must not block or throw.</summary>
    public event EventHandler? Changed;

    /// <summary>Completes when <see cref="Changed"/> is next raised.</summary>
    public Task NextChange => nextChange.Task;

    /// <summary>At most about a second old while the database is available.</summary>
    public FreezeSet Current => current;

    /// <summary>Returns a set that reflects every change that was committed before the call.</summary>
    public async Task<FreezeSet> ReadAsync(CancellationToken cancellationToken)
    {
        await reads.RunAsync().WaitAsync(cancellationToken);
        return current;
    }

    private async Task LoadAsync()
    {
        if (occurrences is not null)
            await occurrences.EnsureWrittenAsync(CancellationToken.None);
        var before = current;
        current = await store.LoadAsync(CancellationToken.None);
        if (current.Changes == before.Changes && current.All.Count == before.All.Count)
            return;

        var completed = nextChange;
        nextChange = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        completed.SetResult();
        Changed?.Invoke(this, EventArgs.Empty);
    }
}
