namespace Approvals.Application.Journal;

/// <summary>The database gave no result: it is unavailable or overloaded. The same call may succeed later.</summary>
public abstract class JournalException(string message, Exception? inner) : Exception(message, inner);
