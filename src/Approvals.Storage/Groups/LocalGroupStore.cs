using System.Data.Common;
using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Application.Groups;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;

namespace Approvals.Storage.Groups;

internal sealed class LocalGroupStore(SqlDatabase database) : ILocalGroupStore
{
    private readonly AdminLogWriter log = new(database.Dialect);

    /// <summary>A local account can belong to a group that has no row of its own.</summary>
    public static string AnySql(SqlDatabase database) =>
        $"(EXISTS (SELECT 1 FROM local_groups) OR EXISTS (SELECT 1 FROM local_accounts a, {database.Dialect.Items("a.groups")}))";

    public Task<bool> AnyAsync(CancellationToken cancellationToken) =>
        database.Requests.QuerySingleOrDefaultAsync("SELECT " + AnySql(database), null, row => row.GetBoolean(0), cancellationToken);

    /// <summary>Stores the name in the caller's transaction, unless it is already stored.</summary>
    public static Task<int> InsertAsync(DbConnection connection, Principal group, CancellationToken cancellationToken) =>
        connection.ExecuteAsync(
            "INSERT INTO local_groups (name) VALUES (@Text) ON CONFLICT DO NOTHING", new { group.Text }, cancellationToken);

    public Task<bool> AddAsync(Principal group, AdminCall call, CancellationToken cancellationToken) => ChangeAsync(
        connection => InsertAsync(connection, group, cancellationToken),
        new AdminChange("group.created", group.Text, null, StateOf(group)), call, cancellationToken);

    public Task<bool> RemoveAsync(Principal group, AdminCall call, CancellationToken cancellationToken) => ChangeAsync(
        connection => connection.ExecuteAsync("DELETE FROM local_groups WHERE name = @Text", new { group.Text }, cancellationToken),
        new AdminChange("group.deleted", group.Text, StateOf(group), null), call, cancellationToken);

    private static JsonObject StateOf(Principal group) => new() { ["name"] = group.Text };

    private Task<bool> ChangeAsync(
        Func<DbConnection, Task<int>> write, AdminChange change, AdminCall call, CancellationToken cancellationToken) =>
        database.Requests.ProtectedTransactionAsync(
            call,
            async connection =>
            {
                if (await write(connection) == 0)
                    return false;
                await log.WriteAsync(connection, call, [change], cancellationToken);
                return true;
            },
            cancellationToken);
}
