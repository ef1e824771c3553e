using Approvals.Application.Maintenance;

namespace Approvals.Storage.Sqlite;

/// <summary>SQLite runs in the server's process, so no pooler can drop a setting.</summary>
internal sealed class SqliteSessionCheck : ISessionSettings
{
    public Task<IReadOnlyList<string>> FindDroppedAsync(CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<string>>([]);
}
