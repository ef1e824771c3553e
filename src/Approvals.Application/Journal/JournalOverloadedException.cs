namespace Approvals.Application.Journal;

/// <summary>Too much work is waiting for the database. Nothing was sent.</summary>
public sealed class JournalOverloadedException(string message, Exception? inner = null) : JournalException(message, inner)
{
    /// <summary>True when the database did answer: another transaction holds a lock on what was to be written.</summary>
    public bool IsLocked { get; init; }
}
