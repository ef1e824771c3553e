using System.Data.Common;
using Approvals.Application.Audit;

namespace Approvals.Storage.Postgres;

internal sealed class PostgresViewConnection(PostgresDatabase database) : IJournalViewConnection, IAsyncDisposable
{
    private readonly PostgresSource source = database.OpenJournalView();

    public bool IsPostgres => true;

    public DbConnection Create() => source.CreateConnection();

    public ValueTask DisposeAsync() => source.DisposeAsync();
}
