using Approvals.Application.Audit;
using Npgsql;

namespace Approvals.Storage.Postgres;

internal sealed class PostgresViewConnection : IJournalViewConnection, IDisposable
{
    public PostgresViewConnection(PostgresDatabase database)
    {
        var settings = new NpgsqlConnectionStringBuilder(database.UnlimitedConnectionString) { Pooling = true, MaxPoolSize = 8 };
        // A rebuild holds table locks on another connection while it reads the view. If a schema change queues between the two, PostgreSQL cannot
        // detect the deadlock, so the lock timeout ends it.
        settings.Options += $" -c default_transaction_read_only=on -c lock_timeout={10 * database.TimeLimits.Factor}s";
        // A read-only session never matches "read-write".
        if (settings.TargetSessionAttributes == "read-write")
            settings.TargetSessionAttributes = "primary";
        ConnectionString = settings.ConnectionString;
    }

    public bool IsPostgres => true;

    public string ConnectionString { get; }

    public void Dispose()
    {
        using var connection = new NpgsqlConnection(ConnectionString);
        NpgsqlConnection.ClearPool(connection);
    }
}
