using System.Text.RegularExpressions;
using Approvals.Domain.Audit;
using Approvals.Storage.Holds;
using Approvals.Storage.Sqlite;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Backups;

/// <summary>Finds what a restore has undone, by comparing the previous database with the restored one.</summary>
/// <remarks>
/// The two logs are compared in full, except for restores and the policies that were carried over, so no kind of logged change can be
/// missing. The other comparisons add instructions, and cover what older versions did not log.
/// </remarks>
internal static partial class LostChanges
{
    private const string LostEvents = """
        FROM approval_audit_log p WHERE p.approval_id IN (SELECT id FROM restored.approval_requests)
          AND NOT EXISTS (SELECT 1 FROM {restored} r WHERE r.approval_id = p.approval_id AND r.version = p.version AND r.hash = p.hash)
        """;

    private static readonly Comparison[] Comparisons =
    [
        new("administration log entries", "admin_log", "The backup lacks these changes. Check each, and repeat those that you need:", $$$"""
            SELECT strftime('%Y-%m-%dT%H:%M:%fZ ', p.at / 1000.0, 'unixepoch') || p.type || coalesce(' ' || p.subject, '')
              || coalesce(' ' || json_patch('{}', json_extract(p.payload, '$.after')), '')
            FROM admin_log p WHERE NOT EXISTS (SELECT 1 FROM {restored} r WHERE r.position = p.position AND r.hash = p.hash)
              AND NOT {{{FreezeChanges.IsLiftOfRemovalSql}}}
              AND p.type NOT LIKE 'database.%' AND (p.type NOT LIKE 'policy.%' OR EXISTS (
                SELECT 1 FROM policy_changes c WHERE p.subject = 'policy:' || c.name
                  AND NOT EXISTS (SELECT 1 FROM {restored:policy_changes} r WHERE r.name = c.name AND r.hash = c.hash)))
            """),
        Events("revoked approvals", "'revoked'",
            "Revoke these approvals again with 'approvals revoke ID --reason TEXT'. Cancel any that are pending again:"),
        new("revoked API keys", "api_keys", "Revoke these API keys again with 'approvals key revoke ID':", """
            SELECT p.id || ' (' || p.name || ')' FROM api_keys p JOIN {restored} r ON r.id = p.id
            WHERE p.revoked_at IS NOT NULL AND r.revoked_at IS NULL
            """),
        new("deactivated users", "people", "Deactivate these users again:", """
            SELECT coalesce((SELECT n.name FROM person_names n WHERE n.person_id = p.id ORDER BY n.since DESC), p.id)
            FROM people p LEFT JOIN {restored} r ON r.id = p.id WHERE p.left_at IS NOT NULL AND r.left_at IS NULL
            """),
        new("account changes", "account_changes", "Repeat these account changes. The old passwords, passkeys and roles apply:", """
            SELECT coalesce(a.name, p.person_id) || ' (' || group_concat(DISTINCT p.type) || ')'
            FROM account_changes p LEFT JOIN local_accounts a ON a.person_id = p.person_id
            WHERE NOT EXISTS (SELECT 1 FROM {restored} r WHERE r.person_id = p.person_id AND r.number = p.number AND r.at = p.at)
            GROUP BY p.person_id
            """),
        new("login changes", "person_logins", "Repeat these changes with 'approvals person edit NAME' and one --login for each login:", """
            SELECT substr(p.login, 6) || ' (added to ' || (SELECT min(n.name) FROM person_names n WHERE n.person_id = p.person_id) || ')'
            FROM person_logins p WHERE NOT EXISTS (SELECT 1 FROM {restored} r WHERE r.login = p.login AND r.person_id = p.person_id)
            UNION ALL
            SELECT substr(r.login, 6) || ' (removed)' FROM {restored} r
            WHERE r.login NOT IN (SELECT login FROM main.person_logins) AND r.person_id IN (SELECT person_id FROM main.person_names)
            """),
        new("deleted SCIM users", "directory_users", "Have your identity provider delete these SCIM users again:",
            "SELECT name FROM {restored} WHERE id NOT IN (SELECT id FROM directory_users)"),
        new("removed group members", "directory_members", "Have your identity provider remove these SCIM group members again:", """
            SELECT u.name || ' in ' || g.name
            FROM {restored} r JOIN {restored:directory_users} u ON u.id = r.user_id
            JOIN {restored:directory_groups} g ON g.id = r.group_id
            WHERE r.removed_at IS NULL AND NOT EXISTS (
              SELECT 1 FROM main.directory_members p WHERE p.group_id = r.group_id AND p.user_id = r.user_id AND p.removed_at IS NULL)
            """),
        new("forced sign-outs", "signed_out_people", "Sign these users out again with 'approvals person sign-out NAME':", """
            SELECT coalesce(
              (SELECT name FROM (SELECT person AS name FROM known_people UNION SELECT name FROM person_names)
                WHERE sha256(name) = p.person_digest),
              'the user whose name has the SHA-256 digest ' || p.person_digest)
            FROM signed_out_people p LEFT JOIN {restored} r ON r.person_digest = p.person_digest
            WHERE p.signed_out_at > coalesce(r.signed_out_at, 0)
            """),
        new("policy changes", "policy_changes", "Apply or delete these policies again:", """
            SELECT p.name || ' (' || group_concat(DISTINCT p.type) || ')' FROM policy_changes p
            WHERE NOT EXISTS (SELECT 1 FROM {restored} r WHERE r.name = p.name AND r.version = p.version AND r.hash = p.hash)
            GROUP BY p.name
            """),
        Events("erased requests", "'erased'", "Erase these requests again:"),
        new("erased users", "known_people", "These users' profiles were removed. If they were erased, run 'approvals person erase NAME':",
            "SELECT person FROM {restored} WHERE person NOT IN (SELECT person FROM known_people)"),
        new("erased accounts", "local_accounts", "These local accounts were erased or merged. Erase or deactivate them again:",
            "SELECT name FROM {restored} WHERE person_id NOT IN (SELECT person_id FROM local_accounts)"),
        Events("used allowances", "'allowance-used', 'allowance-ended'", "The uses of these allowances are lost. They have ended:"),
        Events("redeemed approvals", "'redeemed'", "These requests were redeemed. Cancel any that are pending again:"),
        Events("reported results", "'result-reported'", "These requests had a result. Cancel any that are pending again:"),
        new("starts without a claim", "approval_audit_log", "These requests were started. Check any that are pending again:",
            $"SELECT p.approval_id {LostEvents} AND p.type = 'started' AND p.payload LIKE '%\"leavesUnclaimed\":true%'"),
        new("started approvals", "collected_decisions", "These requests were used. Cancel any that are pending again:",
            """
            SELECT p.approval_id FROM collected_decisions p LEFT JOIN {restored} r ON r.approval_id = p.approval_id
            WHERE p.collected_by IS NOT NULL AND r.collected_by IS NULL AND p.approval_id IN (SELECT id FROM restored.approval_requests)
            """),
        Events("retracted votes", "'vote-retracted', 'delegation-revoked'", "Retract votes or revoke delegations again on these requests:"),
        new("decisions", "approval_requests", "These requests are pending again. Decide or cancel them:", """
            SELECT p.id || ' (was ' || p.status || ')' FROM {restored} r JOIN approval_requests p ON p.id = r.id
            WHERE r.status = 'pending' AND p.status <> 'pending'
            """),
        new("new signing keys", "signing_keys", "These signing keys are lost. If they replaced a compromised key, rotate again:",
            "SELECT key_id FROM signing_keys WHERE key_id NOT IN (SELECT key_id FROM {restored})"),
        new("new API keys", "api_keys", "These API keys are lost. Create new ones:",
            "SELECT id || ' (' || name || ')' FROM api_keys WHERE revoked_at IS NULL AND id NOT IN (SELECT id FROM {restored})"),
        new("new requests", "approval_requests", "These requests are lost. Ask their requesters to create the pending ones again:", """
            SELECT id || ' (' || status || ', ' || requester || ')' FROM approval_requests WHERE id NOT IN (SELECT id FROM {restored})
            """),
        new("request events", "approval_audit_log", "The backup lacks these events of its requests:",
            $"SELECT p.approval_id || ' (' || group_concat(DISTINCT p.type) || ')' {LostEvents} GROUP BY p.approval_id"),
    ];

    /// <summary>Reads as much as the previous database allows, because damage is the usual reason for a restore.</summary>
    public static RedoList Find(string previous, string restored, Action onProgress)
    {
        try
        {
            using var connection = SqliteFiles.OpenAtRest(previous);
            connection.CreateFunction("sha256", (string text) => HashChain.Sha256(text));
            connection.Execute("ATTACH @uri AS restored", new { uri = SqliteFiles.UriOf(restored, "immutable=1") });
            using var progress = new SqliteInterruption(connection, () =>
            {
                onProgress();
                return false;
            });
            if (HasTable(connection, "main", "approval_requests"))
                return Compare(connection);
        }
        catch (SqliteException)
        {
            // Not even the list of tables is readable.
        }

        return new RedoList([], [.. Comparisons.Select(comparison => comparison.Subject)]);
    }

    private static RedoList Compare(SqliteConnection connection)
    {
        var tasks = new List<(string, IReadOnlyList<string>)>();
        var unknown = new List<string>();
        foreach (var (subject, table, instruction, sql) in Comparisons.Where(one => HasTable(connection, "main", one.Table)))
        {
            var items = new SortedSet<string>(StringComparer.Ordinal);
            try
            {
                var query = RestoredTable().Replace(
                    sql, match => Restored(connection, match.Groups["table"].Value is [_, ..] other ? other : table));
                foreach (var item in connection.Query<string>(query, buffered: false))
                    items.Add(item);
            }
            catch (SqliteException)
            {
                unknown.Add(subject);
            }

            if (items.Count > 0)
                tasks.Add((instruction, [.. items]));
        }

        return new RedoList(tasks, unknown);
    }

    /// <summary>A backup from an older version may lack the table, which then counts as empty.</summary>
    private static string Restored(SqliteConnection connection, string table) =>
        HasTable(connection, "restored", table) ? "restored." + table : $"(SELECT * FROM main.{table} WHERE 0)";

    [GeneratedRegex(@"\{restored(:(?<table>\w+))?\}", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex RestoredTable();

    private static bool HasTable(SqliteConnection connection, string schema, string table) =>
        connection.ExecuteScalar<bool>($"SELECT count(*) FROM {schema}.sqlite_master WHERE name = @table", new { table });

    /// <summary>Lists the requests that the restored database has, but without an event of one of these types.</summary>
    private static Comparison Events(string subject, string types, string action) =>
        new(subject, "approval_audit_log", action, $"SELECT p.approval_id {LostEvents} AND p.type IN ({types})");

    /// <param name="Sql">Reads the previous database. <c>{restored}</c> stands for <paramref name="Table"/> in the restored one.</param>
    private sealed record Comparison(string Subject, string Table, string Instruction, string Sql);
}
