using System.Diagnostics;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.Journal;

/// <summary>Logs the start and the end of a database outage. The failures in between are left out of the log.</summary>
public sealed class DatabaseOutage
{
    /// <summary>The message of every failure that an outage explains starts with this or <see cref="CannotWrite"/>.</summary>
    public const string NotResponding = "PostgreSQL is not responding";

    public const string CannotWrite = "PostgreSQL cannot write";

    private int isOngoing;
    private long lastFailure;

    public bool IsOngoing => Volatile.Read(ref isOngoing) == 1;

    /// <summary>The time since the database was last unavailable or refused a write; null if it has not since the previous call.</summary>
    public TimeSpan? TakeFailure() => Interlocked.Exchange(ref lastFailure, 0) is not 0 and var at ? Stopwatch.GetElapsedTime(at) : null;

    /// <summary>Records a failure that is not necessarily an outage, such as a write to a full disk.</summary>
    public void RecordFailure() => Volatile.Write(ref lastFailure, Stopwatch.GetTimestamp());

    public void Begin(ILogger log, string? cause)
    {
        RecordFailure();
        if (Interlocked.Exchange(ref isOngoing, 1) == 0)
            log.LogWarning("The database is unavailable, and requests return 503 until it is back: {Cause}", cause);
    }

    public void End(ILogger log)
    {
        if (Interlocked.Exchange(ref isOngoing, 0) == 0)
            return;
        RecordFailure();
        log.LogInformation("The database is available again");
    }

    /// <summary>True for a failure that only repeats what <see cref="Begin"/> has logged.</summary>
    /// <param name="reason">The message of a failure that is logged without its exception.</param>
    public bool Explains(Exception? failure, string? reason) => IsOngoing && (IsFromDatabase(failure) || IsFromDatabase(reason));

    private static bool IsFromDatabase(string? reason) =>
        reason is not null
        && (reason.Contains(NotResponding, StringComparison.Ordinal) || reason.Contains(CannotWrite, StringComparison.Ordinal));

    private static bool IsFromDatabase(Exception? failure) =>
        failure is JournalException || (failure is not null && IsFromDatabase(failure.InnerException));
}
