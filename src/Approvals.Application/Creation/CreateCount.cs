using Approvals.Application.Reading;

namespace Approvals.Application.Creation;

/// <summary>What the database has counted of the creates of one requester, and what this node has let through since.</summary>
public sealed class CreateCount(Task<RecentCreates> inDatabase)
{
    private int since;

    public bool HasFailed => inDatabase.IsFaulted;

    /// <summary>Counts one more.</summary>
    /// <returns>How many there are with this one, and how old the first of them is.</returns>
    public async ValueTask<RecentCreates> TakeAsync()
    {
        var before = await inDatabase;
        return before with { Count = before.Count + Interlocked.Increment(ref since) };
    }

    /// <summary>Takes back one that was counted and not made.</summary>
    public void GiveBack() => Interlocked.Decrement(ref since);

    /// <summary>Waits for the database, so that what is created from now on is not in its count.</summary>
    public Task ReadAsync() => inDatabase;
}
