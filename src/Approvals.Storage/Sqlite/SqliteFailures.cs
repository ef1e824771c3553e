using Approvals.Application.Journal;
using Microsoft.Extensions.Logging;

namespace Approvals.Storage.Sqlite;

/// <summary>Logs the cause of failed calls, and remembers whether writes are failing.</summary>
internal sealed class SqliteFailures(string path, ILogger log)
{
    private volatile string? damage;
    private volatile string? loggedCause;
    private volatile string? lastRefusal;
    private volatile bool isObstructed;
    private volatile bool hasLastWriteFailed;

    /// <summary>The damage that made a write fail. It stays set until the process exits, because a damaged file does not heal.</summary>
    public string? Damage => damage;

    /// <summary>Why SQLite refused the last write although the disk accepts files; null if it did not.</summary>
    public string? LastRefusal => lastRefusal;

    /// <summary>
    /// A successful transaction does not prove that a full disk has room again, because it may have changed nothing. So the disk is
    /// checked instead, which also clears the state of an idle server.
    /// </summary>
    public bool IsRefusingWrites()
    {
        if (isObstructed && SqliteCauses.FindWriteObstacle(path) is null)
        {
            isObstructed = false;
            loggedCause = null;
        }

        return damage is not null || isObstructed || hasLastWriteFailed;
    }

    public void RecordWrite() => (hasLastWriteFailed, lastRefusal) = (false, null);

    /// <returns>The exception for the caller.</returns>
    public JournalUnavailableException RecordFailure(Exception fault, bool isWrite)
    {
        var refusal = SqliteCauses.ExplainRefusedWrite(path, fault);
        var cause = refusal ?? SqliteCauses.Describe(path, fault);
        if (isWrite)
            RecordFailedWrite(fault, cause, refusal);
        if ((SqliteCauses.IsDamage(fault) || SqliteCauses.IsFileError(fault)) && cause != loggedCause)
        {
            loggedCause = cause;
            log.LogError("A database call failed: {Cause}", cause);
        }

        return new JournalUnavailableException(cause, fault) { CannotWrite = refusal is not null };
    }

    private void RecordFailedWrite(Exception fault, string cause, string? refusal)
    {
        if (SqliteCauses.IsDamage(fault))
            damage = cause;
        else if (SqliteCauses.IsFileError(fault) && SqliteCauses.FindWriteObstacle(path) is not null)
            isObstructed = true;
        else
            (hasLastWriteFailed, lastRefusal) = (true, refusal);
    }
}
