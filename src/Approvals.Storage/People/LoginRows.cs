using System.Data.Common;
using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Application.People;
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

    public static async Task<LoginRefusal?> CheckAsync(
        DbConnection connection, SqlDialect dialect, Principal name, IReadOnlyList<Principal> logins, CancellationToken cancellationToken)
    {
        var owner = PersonRows.HolderOf("@name");
        var holder = PersonRows.HolderOf("item.value");
        var taken = await connection.QueryAsync(
            $"""
            SELECT item.value FROM {dialect.Items("@logins")}
            WHERE EXISTS (SELECT 1 FROM person_logins l WHERE l.login = item.value AND l.person_id IS DISTINCT FROM {owner})
              OR (item.value <> @name AND CASE WHEN {holder} IS NULL
                THEN EXISTS (SELECT 1 FROM known_people k WHERE k.person = item.value)
                ELSE {holder} IS DISTINCT FROM {owner} END)
            """,
            new { name = name.Text, logins = logins.Select(login => login.Text).ToArray() },
            row => Principal.Parse(row.GetString(0)), cancellationToken);
        if (taken.Count > 0)
            return new LoginRefusal.Taken(taken[0]);

        var known = await connection.QueryAsync(
            "SELECT 1 FROM person_names WHERE name = @Text UNION ALL SELECT 1 FROM known_people WHERE person = @Text",
            new { name.Text }, _ => true, cancellationToken);
        return known.Count == 0 ? new LoginRefusal.UnknownPerson() : null;
    }

    public static async Task<Guid?> FindHolderAsync(DbConnection connection, Principal name, CancellationToken cancellationToken)
    {
        var found = await connection.QueryAsync(
            $"SELECT id FROM people WHERE id = {PersonRows.HolderOf("@Text")}", new { name.Text }, row => row.GetGuid(0),
            cancellationToken);
        return found.Count == 0 ? null : found[0];
    }

    /// <summary>Returns what replacing the logins of the name's holder would log, and changes nothing.</summary>
    public static async Task<IReadOnlyList<AdminChange>> CompareAsync(
        DbConnection connection, Principal name, IReadOnlyList<Principal> logins, CancellationToken cancellationToken)
    {
        var holder = await FindHolderAsync(connection, name, cancellationToken);
        return ChangeOf(name, holder is null ? [] : await ReadAsync(connection, holder.Value, cancellationToken), logins);
    }

    public static async Task ReplaceAsync(
        DbConnection connection, Guid person, IReadOnlyList<Principal> logins, CancellationToken cancellationToken)
    {
        var before = await ReadAsync(connection, person, cancellationToken);
        await connection.ExecuteAsync(
            "DELETE FROM person_logins WHERE login = @Text", before.Except(logins).Select(login => new { login.Text }), cancellationToken);
        await connection.ExecuteAsync(
            "INSERT INTO person_logins (login, person_id, added_at) VALUES (@Text, @person, clock_timestamp())",
            logins.Except(before).Select(login => new { login.Text, person }), cancellationToken);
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
