using System.Data.Common;
using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;

namespace Approvals.Storage.People;

/// <summary>The logins in the caller's transaction. A writer must hold the lock of <see cref="PersonStore"/>.</summary>
internal static class LoginRows
{
    public static Task<IReadOnlyList<Principal>> ReadAsync(DbConnection connection, Guid person, CancellationToken cancellationToken) =>
        connection.QueryAsync(
            "SELECT login FROM person_logins WHERE person_id = @person", new { person }, row => Principal.Parse(row.GetString(0)),
            cancellationToken);

    /// <summary>All logins, by the first name of their owner.</summary>
    public static async Task<ILookup<Principal, Principal>> ReadAllAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        var rows = await connection.QueryAsync(
            "SELECT min(n.name), l.login FROM person_logins l JOIN person_names n ON n.person_id = l.person_id GROUP BY l.login",
            null, row => (Owner: Principal.Parse(row.GetString(0)), Login: Principal.Parse(row.GetString(1))), cancellationToken);
        return rows.ToLookup(row => row.Owner, row => row.Login);
    }

    /// <summary>Gives all logins of one person to another.</summary>
    /// <param name="name">The receiver's name in the log.</param>
    /// <returns>What the caller must log.</returns>
    public static async Task<IReadOnlyList<AdminChange>> MoveAsync(
        DbConnection connection, Guid from, Guid to, Principal name, CancellationToken cancellationToken)
    {
        var before = await ReadAsync(connection, to, cancellationToken);
        await connection.ExecuteAsync(
            "UPDATE person_logins SET person_id = @to, added_at = clock_timestamp() WHERE person_id = @from", new { from, to },
            cancellationToken);
        return ChangeOf(name, before, await ReadAsync(connection, to, cancellationToken));
    }

    /// <returns>The entry for the administration log, or no entry if the logins are the same.</returns>
    public static IReadOnlyList<AdminChange> ChangeOf(Principal name, IEnumerable<Principal> before, IEnumerable<Principal> after)
    {
        var change = new AdminChange("person.updated", name.Text, StateOf(before), StateOf(after));
        return JsonNode.DeepEquals(change.Before, change.After) ? [] : [change];
    }

    private static JsonObject StateOf(IEnumerable<Principal> logins) =>
        new() { ["logins"] = LoggedValues.ListOf(logins.Select(login => login.Name).Order(StringComparer.Ordinal)) };
}
