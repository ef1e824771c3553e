namespace Approvals.Application.Journal;

/// <summary>The database did not answer. If something was to be written, it is unknown whether that happened.</summary>
public class JournalUnavailableException(string message, Exception? inner = null) : JournalException(message, inner)
{
    /// <summary>True if the database's error code says that its disk is full or that it is read-only.</summary>
    public bool CannotWrite { get; init; }
}
