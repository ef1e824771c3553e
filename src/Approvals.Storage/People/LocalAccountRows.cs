using System.Data.Common;
using Approvals.Application.Accounts;
using Approvals.Application.Callers;
using Approvals.Domain.Principals;

namespace Approvals.Storage.People;

/// <summary>Statements on local accounts that several stores run in their transactions. The caller must hold the lock of <see cref="PersonStore"/>.</summary>
internal static class LocalAccountRows
{
    public static Task RecordAsync(
        DbConnection connection, Guid person, AccountChangeType type, Principal? by, Roles? roles, IEnumerable<Principal>? groups, CancellationToken cancellationToken) =>
        connection.ExecuteAsync(
            """
            INSERT INTO account_changes (person_id, number, type, at, changed_by, roles, groups)
            SELECT @person, coalesce(max(number), 0) + 1, @type, clock_timestamp(), @by, @roles, @groups
            FROM account_changes WHERE person_id = @person
            """,
            new
            {
                person,
                type = EnumNames.Of(type),
                by = by?.Text,
                roles = (int?)roles,
                groups = TextsOf(groups),
            },
            cancellationToken);

    public static Task SetFullNameAsync(DbConnection connection, Guid person, string? name, CancellationToken cancellationToken) =>
        connection.ExecuteAsync("UPDATE people SET display_name = @name WHERE id = @person", new { person, name }, cancellationToken);

    /// <summary>
    /// Ends the sessions that began locally, and their embed tokens. A later session of the name is kept, because it is the SSO
    /// sign-in that merges the account.
    /// </summary>
    public static Task EndSessionsAsync(DbConnection connection, Principal name, CancellationToken cancellationToken)
    {
        const string sessions = "FROM sessions WHERE person_digest = @digest AND started_at <= (SELECT signed_in_at FROM local_accounts WHERE name = @Text)";
        return connection.ExecuteAsync(
            $"""
            INSERT INTO ended_sessions (id, ended_at) SELECT id, clock_timestamp() {sessions} ON CONFLICT (id) DO NOTHING;
            DELETE {sessions}
            """,
            new { name.Text, digest = SignOuts.DigestOf(name) }, cancellationToken);
    }

    /// <summary>Removes an account with its credentials, sessions, roles, groups and link. The person and the history stay.</summary>
    public static async Task RemoveAsync(DbConnection connection, Guid person, Principal name, CancellationToken cancellationToken)
    {
        await EndSessionsAsync(connection, name, cancellationToken);
        await PasskeyRows.RemoveAllAsync(connection, person, cancellationToken);
        await connection.ExecuteAsync("DELETE FROM invitations WHERE person_id = @person; DELETE FROM local_accounts WHERE person_id = @person", new { person }, cancellationToken);
    }

    public static string[]? TextsOf(IEnumerable<Principal>? groups) => groups?.Select(group => group.Text).Order(StringComparer.Ordinal).ToArray();

    public static Principal[]? GroupsOf(DbDataReader row, int column) => row.IsDBNull(column) ? null : [.. row.Texts(column).Select(Principal.Parse)];

    public static Roles? RolesOf(DbDataReader row, int column) => row.IsDBNull(column) ? null : (Roles)row.GetInt32(column);
}
