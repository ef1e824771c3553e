using Approvals.Application.Journal;
using Npgsql;

namespace Approvals.Storage.Postgres;

/// <summary>Distinguishes a database that does not answer from an entry that the database rejects.</summary>
public static class PostgresErrors
{
    public const string OwnerAdvice = "Make the server's role the owner of the database and its tables";

    /// <summary>SQLSTATE codes about the rows that were sent: data exception (22), constraint (23), limit (54), deadlock (40), lock timeout (55P03).</summary>
    private static readonly string[] OfTheEntry = ["22", "23", "54", "40", "55P03"];

    public static bool IsUnavailable(Exception fault) => fault switch
    {
        PostgresException refused => !OfTheEntry.Any(prefix => refused.SqlState.StartsWith(prefix, StringComparison.Ordinal)),
        // A PostgresException, which is handled above, contains an answer. Without one the connection broke or timed out.
        NpgsqlException or JournalUnavailableException => true,
        TimeoutException or IOException or System.Net.Sockets.SocketException or ObjectDisposedException or OperationCanceledException => true,
        _ => false,
    };

    /// <summary>
    /// True when the session has ended: the server said so, for example because of a restart, a time limit or an administrator, or the connection was
    /// closed without a word.
    /// </summary>
    public static bool IsSessionEnd(Exception fault) => fault switch
    {
        PostgresException last => last.InvariantSeverity is "FATAL" or "PANIC",
        // Of several hosts the driver asks in an idle session whether it still leads to the primary, and tells of each host what went wrong.
        NpgsqlException { InnerException: AggregateException hosts } => hosts.InnerExceptions.Any(IsSessionEnd),
        NpgsqlException { InnerException: IOException } => true,
        _ => false,
    };

    public static JournalUnavailableException Unavailable(Exception fault)
    {
        var code = (fault.GetBaseException() as PostgresException)?.SqlState;
        if (code is PostgresErrorCodes.DiskFull or PostgresErrorCodes.ReadOnlySqlTransaction)
            return new($"{DatabaseOutage.CannotWrite}: {fault.Message}", fault) { CannotWrite = true };
        return new(Explain(fault) ?? $"{DatabaseOutage.NotResponding}: {fault.Message}", fault);
    }

    /// <returns>The cause and the remedy of a mistake in the setup; null for any other failure.</returns>
    public static string? Explain(Exception fault) => fault.GetBaseException() switch
    {
        PostgresException { SqlState: PostgresErrorCodes.InvalidCatalogName } missing =>
            $"PostgreSQL says: {missing.MessageText}. Correct its name in Database:ConnectionString, or create it with createdb",
        PostgresException { SqlState: PostgresErrorCodes.InsufficientPrivilege } denied =>
            $"PostgreSQL says: {denied.MessageText}. {OwnerAdvice}. An empty database needs only GRANT CREATE ON SCHEMA public TO ROLE",
        _ => null,
    };
}
