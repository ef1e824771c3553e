using Approvals.Application.Journal;

namespace Approvals.Actors.Entities;

/// <summary>
/// The journal rejected a write, or did not confirm an answer. The exception restarts the entity, because its state is stale, and because the
/// rejected write has already advanced its sequence number.
/// </summary>
internal sealed class WriteRejectedException(Rejection reason, DateTimeOffset databaseTime, int inARow = 1)
    : Exception($"The journal rejected the write because the actor's state was out of date: {reason}.")
{
    public Rejection Reason => reason;

    /// <summary>The database's time when it checked the entry.</summary>
    public DateTimeOffset DatabaseTime => databaseTime;

    /// <summary>The number of rejections since the last accepted write, including this one.</summary>
    public int InARow => inARow;

    public WriteRejectedException After(int earlier) => new(reason, databaseTime, earlier + 1);
}
