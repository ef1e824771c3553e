using System.Data.Common;
using Approvals.Application.AdminLog;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;
using Approvals.Storage.People;
using Dapper;

namespace Approvals.Storage.Backups;

/// <summary>Carries over the restrictions that are rows of tables. Each statement changes nothing when it runs again.</summary>
internal sealed class AccessCarryOver(PreviousDatabase previous, SqlDatabase restored)
{
    private const string Deactivated = "account.deactivated";
    private const string Started = "started approvals";
    private const string Position = "SELECT value FROM directory_position";

    /// <summary>The tables in which a row is deleted when it ends or is used.</summary>
    private static readonly Deletion[] Deletions =
    [
        new("ended sessions", "sessions", "id"), new("ended sessions", "device_codes", "digest"),
        new("used links", "invitations", "token_digest"), new("used links", "recovery_links", "token_digest"),
        new("used passkey challenges", "passkey_challenges", "id"),
    ];

    private static readonly Deletion[] DirectoryDeletions =
    [
        new("removed SCIM members", "directory_members", "CAST(group_id AS text) || CAST(user_id AS text)", "removed_at IS NULL"),
        new("deleted SCIM users", "directory_users", "id"), new("deleted SCIM groups", "directory_groups", "id"),
    ];

    /// <param name="startTime">The column or value for the time of a start.</param>
    private Step[] Steps(string startTime) =>
    [
        new("revoked API keys", "api_keys", "id, revoked_at", "revoked_at IS NOT NULL",
            "UPDATE api_keys SET revoked_at = @p1 WHERE id = @p0 AND revoked_at IS NULL"),
        new("deactivated users", "people", "id, left_at, changed_at", "left_at IS NOT NULL",
            "UPDATE people SET left_at = @p1, changed_at = @p2 WHERE id = @p0 AND left_at IS NULL AND changed_at <= @p2"),
        new("ended user names", "person_names", "name, since, until", "until IS NOT NULL",
            "UPDATE person_names SET until = @p2 WHERE name = @p0 AND since = @p1 AND until IS NULL"),
        new("forced sign-outs", "signed_out_people", "person_digest, signed_out_at", "true",
            """
            INSERT INTO signed_out_people (person_digest, signed_out_at) VALUES (@p0, @p1)
            ON CONFLICT (person_digest) DO UPDATE SET signed_out_at = @p1 WHERE signed_out_people.signed_out_at < @p1
            """),
        new("ended sessions", "ended_sessions", "id, ended_at", "true",
            "INSERT INTO ended_sessions (id, ended_at) VALUES (@p0, @p1) ON CONFLICT DO NOTHING"),
        new("replaced passwords", "local_accounts", $"person_id, {ChangedAt}, password_id, password_hash, invited_by, reset_at", "true",
            $"""
            UPDATE local_accounts SET password_id = @p2, password_hash = @p3, invited_by = @p4, reset_at = @p5
            WHERE person_id = @p0 AND {ChangedAt} <= @p1 AND password_id IS NOT NULL AND password_id IS DISTINCT FROM @p2
            """),
        .. PasskeySteps,
        new("removed roles and groups", "local_accounts", $"person_id, {ChangedAt}, roles, groups", "true",
            $"""
            UPDATE local_accounts SET roles = roles & @p2, groups = {SharedGroups}, version = version + 1
            WHERE person_id = @p0 AND {ChangedAt} <= @p1 AND (roles & @p2 <> roles OR groups <> {SharedGroups})
            """),
        new("changed managers", "managers", "person_id, changed_at, manager_id, directory_value", "true",
            """
            UPDATE managers SET changed_at = @p1, manager_id = @p2, directory_value = @p3
            WHERE person_id = @p0 AND changed_at < @p1 AND (manager_id IS DISTINCT FROM @p2 OR directory_value IS DISTINCT FROM @p3)
            """),
        new("added logins", "person_logins", "login, person_id, added_at", "true",
            """
            INSERT INTO person_logins (login, person_id, added_at)
            SELECT @p0, @p1, @p2 WHERE EXISTS (SELECT 1 FROM person_names WHERE person_id = @p1)
            ON CONFLICT (login) DO UPDATE SET person_id = @p1, added_at = @p2
            WHERE person_logins.person_id <> @p1 AND person_logins.added_at < @p2
            """),
        new("changed SSO groups", "known_people", "person, groups, roles, as_of, is_dated, issued_at", "true",
            """
            UPDATE known_people SET groups = @p1, roles = @p2, as_of = @p3, is_dated = @p4, issued_at = @p5
            WHERE person = @p0 AND as_of < @p3 AND (groups <> @p1 OR roles <> @p2)
            """),
        new("deactivated SCIM users", "directory_users", "id, attributes, version", "NOT is_active",
            "UPDATE directory_users SET is_active = false, attributes = @p1 WHERE id = @p0 AND is_active AND version <= @p2"),
        new("used links", "confirm_tokens", "digest, used_at", "used_at IS NOT NULL",
            "UPDATE confirm_tokens SET used_at = @p1 WHERE digest = @p0 AND used_at IS NULL"),
        new(Started, "collected_decisions", $"approval_id, collected_by, {startTime}", "collected_by IS NOT NULL",
            """
            INSERT INTO collected_decisions (approval_id, collected_by, collected_at)
            SELECT id, @p1, @p2 FROM approval_requests WHERE id = @p0 AND status <> 'pending'
            ON CONFLICT (approval_id) DO UPDATE SET collected_by = @p1, collected_at = @p2 WHERE collected_decisions.collected_by IS NULL
            """),
        new("starts in concurrency groups", "start_groups", "key, revision, newest_at, is_held, state", "state IS NOT NULL",
            """
            INSERT INTO start_groups (key, revision, newest_at, is_held, state) VALUES (@p0, @p1, @p2, @p3, @p4)
            ON CONFLICT (key) DO UPDATE SET revision = @p1, newest_at = @p2, is_held = @p3, state = @p4
            WHERE start_groups.state IS NULL OR (start_groups.newest_at, start_groups.revision) < (@p2, @p1)
            """),
        new("erasures under a legal hold", "held_erasures", "approval_id, person, reason", "true",
            """
            INSERT INTO held_erasures (approval_id, person, reason) SELECT id, @p1, @p2 FROM approval_requests WHERE id = @p0
            ON CONFLICT DO NOTHING
            """),
    ];

    /// <summary>A passkey replaces the restored password, unless the restored database has a later reset or removal.</summary>
    private static Step[] PasskeySteps =>
    [
        new("removed passkeys", "local_accounts", $"person_id, {ChangedAt}, {PasskeyIds}", "true",
            "DELETE FROM passkeys WHERE person_id = @p0 AND created_at <= @p1 AND replace(@p2, ' ' || id || ' ', '') = @p2")
        {
            RequiredTable = "passkeys",
        },
        new("added passkeys", "passkeys", PasskeyRows.Columns, "true",
            $"""
            INSERT INTO passkeys ({PasskeyRows.Columns})
            SELECT @p0, @p1, @p2, @p3, @p4, @p5, @p6, @p7, @p8, @p9 FROM local_accounts WHERE person_id = @p1 AND password_id IS NOT NULL
              AND NOT EXISTS (
                SELECT 1 FROM account_changes c
                WHERE c.person_id = @p1 AND c.at > @p8 AND coalesce(c.exact_type, c.type) IN ('reset', 'passkeyRemoved'))
            ON CONFLICT DO NOTHING
            """),
        new("passkey counters", "passkeys", "id, sign_count", "true",
            "UPDATE passkeys SET sign_count = @p1 WHERE id = @p0 AND sign_count < @p1"),
        new("replaced passwords", "local_accounts", "person_id, password_id", PasskeyRows.UsesPasskeys,
            """
            UPDATE local_accounts SET password_id = @p1, password_hash = ''
            WHERE person_id = @p0 AND password_hash <> '' AND person_id IN (SELECT person_id FROM passkeys)
            """),
    ];

    /// <summary>The IDs of an account's passkeys, each between spaces.</summary>
    private static string PasskeyIds =>
        "(SELECT ' ' || coalesce(string_agg(k.id, ' '), '') || ' ' FROM passkeys k WHERE k.person_id = local_accounts.person_id)";

    private static string ChangedAt => "(SELECT max(c.at) FROM account_changes c WHERE c.person_id = local_accounts.person_id)";

    private string SharedGroups => restored.Dialect.Either(
        "ARRAY(SELECT one FROM unnest(groups) AS one WHERE one = ANY (@p3))",
        "(SELECT json_group_array(value) FROM json_each(groups) WHERE value IN (SELECT value FROM json_each(@p3)))");

    /// <summary>Commits the changes together with their entries in the administration log.</summary>
    /// <returns>The number of changed rows for each kind of restriction.</returns>
    public Task<List<(string Subject, int Count)>> RunAsync(CancellationToken cancellationToken) => restored.Unlimited.TransactionAsync(
        async connection =>
        {
            var before = await LoggedAccess.ReadAsync(connection, cancellationToken);
            var counts = await UpdateAsync(connection, cancellationToken);
            counts.AddRange(await DeleteAsync(connection, cancellationToken));
            var after = await LoggedAccess.ReadAsync(connection, cancellationToken);
            await LogAsync(connection, after.ChangesSince(before), cancellationToken);
            return counts;
        },
        cancellationToken);

    private static async Task<int> WriteAsync(DbConnection connection, string statement, object?[] row, CancellationToken token) =>
        Math.Sign(await connection.ExecuteAsync(statement, new Values(row), token));

    private async Task<List<(string, int)>> UpdateAsync(DbConnection connection, CancellationToken token)
    {
        var counts = new List<(string, int)>();
        // Versions before 0.4.0 record a start without its time.
        var hasStartTimes = await previous.HasColumnAsync(Started, "collected_decisions", "collected_at", token);
        foreach (var step in Steps(hasStartTimes ? "collected_at" : "NULL"))
        {
            var (subject, table, columns, condition, statement) = step;
            if (!await previous.HasTableAsync(subject, step.RequiredTable ?? table, token))
                continue;
            var changed = 0;
            await foreach (var row in previous.StreamAsync(subject, $"SELECT {columns} FROM {table} WHERE {condition}", token))
                changed += await WriteAsync(connection, statement, row, token);
            counts.Add((subject, changed));
        }

        // A reset removes the passkeys even if the previous database has no readable record of them.
        const string Stale =
            $"DELETE FROM passkeys WHERE person_id NOT IN (SELECT person_id FROM local_accounts WHERE {PasskeyRows.UsesPasskeys})";
        counts.Add(("removed passkeys", await connection.ExecuteAsync(Stale, null, token)));
        return counts;
    }

    private async Task<List<(string, int)>> DeleteAsync(DbConnection connection, CancellationToken token)
    {
        var counts = new List<(string, int)>();
        var isDirectoryCurrent = await IsDirectoryCurrentAsync(connection, token);
        foreach (var (subject, table, key, condition) in Deletions.Concat(isDirectoryCurrent ? DirectoryDeletions : []))
        {
            var sql = $"SELECT {key} FROM {table} WHERE {condition}";
            if (!await previous.HasTableAsync(subject, table, token)
                || await previous.TryQueryAsync(subject, sql, null, row => row.GetValue(0), token) is not { } kept)
                continue;
            var all = await connection.QueryAsync(sql, null, row => row.GetValue(0), token);
            foreach (var ended in all.Except(kept))
                counts.Add((subject, await WriteAsync(connection, $"DELETE FROM {table} WHERE {key} = @p0", [ended], token)));
        }

        return counts;
    }

    /// <summary>When a restore is undone, the previous database is the older one, and what it lacks was not deleted.</summary>
    private async Task<bool> IsDirectoryCurrentAsync(DbConnection connection, CancellationToken token) =>
        await previous.HasTableAsync("SCIM changes", "directory_position", token)
        && await previous.TryQueryAsync("SCIM changes", Position, null, row => row.GetInt64(0), token) is [var position]
        && position >= (await connection.QueryAsync(Position, null, row => row.GetInt64(0), token)).SingleOrDefault();

    /// <summary>A deactivation keeps its actor, who must not benefit from it. The server is the actor of the other entries.</summary>
    private async Task LogAsync(DbConnection connection, IEnumerable<AdminChange> changes, CancellationToken token)
    {
        const string Subject = "the administration log";
        const string Sql = $"SELECT subject, actor FROM admin_log WHERE type = '{Deactivated}' AND actor IS NOT NULL ORDER BY position";
        var rows = await previous.HasTableAsync(Subject, "admin_log", token)
            ? await previous.TryQueryAsync(Subject, Sql, null, row => (Name: row.TextOrNull(0), Actor: row.GetString(1)), token) ?? []
            : [];
        var actors = rows.ToLookup(row => row.Name, row => Principal.Parse(row.Actor), StringComparer.Ordinal);
        var log = new AdminLogWriter(restored.Dialect);
        foreach (var own in changes.GroupBy(ActorOf))
            await log.AppendAsync(connection, new AdminCall(own.Key), [.. own], approvalId: null, token);

        Principal ActorOf(AdminChange change) =>
            change.Type == Deactivated ? actors[change.Subject].LastOrDefault(ServerNames.Server) : ServerNames.Server;
    }

    /// <param name="Statement">Runs in the restored database for each matching row. <c>@p0</c> is the first of the columns.</param>
    private sealed record Step(string Subject, string Table, string Columns, string Condition, string Statement)
    {
        /// <summary>A newer table that the columns read.</summary>
        public string? RequiredTable { get; init; }
    }

    private sealed record Deletion(string Subject, string Table, string Key, string Condition = "true");

    /// <summary>Passes the values to the driver unconverted.</summary>
    private sealed class Values(object?[] row) : SqlMapper.IDynamicParameters
    {
        public void AddParameters(System.Data.IDbCommand command, SqlMapper.Identity identity)
        {
            foreach (var (index, value) in row.Index())
            {
                var parameter = ((DbCommand)command).CreateParameter();
                parameter.ParameterName = FormattableString.Invariant($"p{index}");
                parameter.Value = value ?? DBNull.Value;
                command.Parameters.Add(parameter);
            }
        }
    }
}
