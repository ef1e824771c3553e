using Approvals.Application.Lifecycle;

namespace Approvals.Storage.Migrations;

internal sealed class DatabaseProbe(SqlDatabase database) : IDatabaseProbe
{
    public Task PingAsync(CancellationToken cancellationToken) =>
        database.Requests.QueryAsync("SELECT 1", null, row => row.GetInt32(0), cancellationToken);
}
