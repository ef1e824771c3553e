using System.Data.Common;

namespace Approvals.Application.Audit;

/// <summary>Creates the connections for reading the <c>akka_journal</c> view.</summary>
public interface IJournalViewConnection
{
    /// <summary>True for PostgreSQL, false for SQLite.</summary>
    bool IsPostgres { get; }

    /// <summary>Creates a closed connection, which is pooled and read-only.</summary>
    DbConnection Create();
}
