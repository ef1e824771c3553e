namespace Approvals.Application.Audit;

/// <summary>The connection settings for reading the <c>akka_journal</c> view.</summary>
public interface IJournalViewConnection
{
    /// <summary>True for PostgreSQL, false for SQLite.</summary>
    bool IsPostgres { get; }

    /// <summary>A connection string for pooled, read-only connections. It may contain a password.</summary>
    string ConnectionString { get; }
}
