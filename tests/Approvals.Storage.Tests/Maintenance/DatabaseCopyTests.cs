using System.Globalization;
using Approvals.Application.Changes;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Storage.Backups;
using Approvals.Storage.Tests.Reading;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Storage.Tests.Maintenance;

[Trait("Tier", "CI")]
public sealed class DatabaseCopyTests : IAsyncLifetime
{
    private readonly SqliteFile source = new();
    private PostgresDatabaseOf target = null!;

    public async Task InitializeAsync()
    {
        target = await PostgresDatabaseOf.NewAsync();
        await using var services = await source.OpenAsync();
        var journal = services.GetRequiredService<IJournal>();
        var random = new RandomApprovals(11);
        var now = (await journal.LoadAsync([], default)).DatabaseTime;
        var created = CommandSteps.Create(Guid.CreateVersion7(), now);
        var cancelled = CommandSteps.Next(created.After, now, Some.Cancel());
        // An erased approval has no search words.
        var erased = CommandSteps.Next(cancelled.After, now, new ApprovalCommand.Erase(Some.Operator, "asked to"));
        IReadOnlyList<JournalEntry>[] approvals = [.. Enumerable.Range(1, 60).Select(number => random.Next(number).Entries), [created, cancelled, erased]];
        await Task.WhenAll(approvals.Select(async entries =>
        {
            foreach (var entry in entries)
                (await journal.AppendAsync(entry, default)).Accepted.ShouldBeTrue();
        }));
        // A row in each of the other tables, with lists, flags, times and nulls.
        await source.QueryAsync(
            """
            INSERT INTO approval_notifications (id, approval_id, version, priority, shard, created_at, event, recipient, channel, destination, template, fallbacks, asks, status, history)
            VALUES ('0199aaaa-0001-7000-8000-000000000001', '0199aaaa-0001-7000-8000-000000000002', 1, 2, 3, 1767600000123, 'requested', 'user:ann', 'email', 'ann@example.com', 't', '["slack","e\u00e4"]', 1, 'sent', '[{"status":"sent"}]');
            INSERT INTO approval_intents VALUES ('0199aaaa-0001-7000-8000-000000000002', 1, 3, 2, 1767600000123, 'requested', '["email"]', '["user:ann"]');
            INSERT INTO notification_reads VALUES ('0199aaaa-0001-7000-8000-000000000001', 'user:ann', 1767600000124);
            INSERT INTO disabled_destinations VALUES ('webhook', 'x', 'gone', 1767600000125, 'a');
            INSERT INTO device_codes VALUES ('d', 'BCDFGHJK', 'vote', 'laptop', '127.0.0.1', 9, 8, '0199aaaa-0001-7000-8000-000000000004');
            INSERT INTO confirm_tokens VALUES ('d', '0199aaaa-0001-7000-8000-000000000002', 'user:ann', 1, 1767600000126, NULL);
            INSERT INTO user_preferences VALUES ('user:ann', '{}', 1767600000127, NULL);
            INSERT INTO known_people VALUES ('user:ann', '["group:a","group:b"]', 3, 1, 0, 2, NULL, 1);
            INSERT INTO people VALUES ('0199aaaa-0001-7000-8000-000000000009', 'Ann', NULL, 1);
            INSERT INTO person_subjects VALUES ('1', 'https://id.example.com', '0199aaaa-0001-7000-8000-000000000009');
            INSERT INTO person_names VALUES ('user:ann', 0, NULL, '0199aaaa-0001-7000-8000-000000000009');
            INSERT INTO directory_position VALUES (1, 4);
            INSERT INTO directory_users VALUES ('0199aaaa-0001-7000-8000-000000000010', 'user:ann', 'e1', '0199aaaa-0001-7000-8000-000000000009', 1, '{"userName":"Ann"}', 1, 2, 1);
            INSERT INTO directory_groups VALUES ('0199aaaa-0001-7000-8000-000000000011', 'group:a', NULL, 'A', 1, 2, 2);
            INSERT INTO directory_members VALUES ('0199aaaa-0001-7000-8000-000000000011', '0199aaaa-0001-7000-8000-000000000010', 3, NULL);
            INSERT INTO directory_deletions VALUES ('0199aaaa-0001-7000-8000-000000000012', 4, 3);
            INSERT INTO approval_allowances VALUES ('0199aaaa-0001-7000-8000-000000000002', 'c', 1767600000128, 3);
            INSERT INTO api_keys (id, name, key_hash, prefix, roles, groups, created_by, created_at) VALUES ('0199aaaa-0001-7000-8000-000000000003', 'ci', 'h', 'ak_', '[]', '[]', 'user:op', 5);
            INSERT INTO signing_keys VALUES (1, 'k', '{}', 'p', 6);
            INSERT INTO token_keys VALUES (1, 'k', '{}', 'p', 6);
            INSERT INTO policy_changes VALUES ('deploy', 1, 1, 'put', 12, '{}', '{}', '0', 'h');
            INSERT INTO data_protection_keys VALUES ('f', '<key/>', 7);
            INSERT INTO audit_roots VALUES (1, 's', '[]');
            INSERT INTO ended_sessions VALUES ('0199aaaa-0001-7000-8000-000000000004', 8);
            INSERT INTO signed_out_people VALUES ('d', 9, 'scope');
            INSERT INTO session_renewals VALUES ('0199aaaa-0001-7000-8000-000000000005', '0199aaaa-0001-7000-8000-000000000006', 10, 'a');
            INSERT INTO sessions VALUES ('0199aaaa-0001-7000-8000-000000000007', 'd', 't', 12, 13, 4102444800000);
            INSERT INTO local_accounts VALUES ('0199aaaa-0001-7000-8000-000000000009', 'user:ann', 3, '["group:a"]', 1, 'h', '0199aaaa-0001-7000-8000-000000000013', 0, 'user:op', NULL, 14, 2);
            INSERT INTO invitations VALUES ('d', '0199aaaa-0001-7000-8000-000000000009', NULL, NULL, 'user:op', 15, 1, 1);
            INSERT INTO passkeys VALUES ('k', '0199aaaa-0001-7000-8000-000000000009', 'Key', 'a.b', 'AQ==', 7, '["usb"]', 1, 27, NULL);
            INSERT INTO passkey_challenges VALUES ('0199aaaa-0001-7000-8000-000000000015', '{}', 28);
            INSERT INTO recovery_links VALUES ('r', '0199aaaa-0001-7000-8000-000000000013', 18);
            INSERT INTO account_changes
              VALUES ('0199aaaa-0001-7000-8000-000000000009', 1, 'Invited', 16, 'user:op', 3, '[]', 'invitedByEmail');
            INSERT INTO admin_log
              VALUES (1, 19, 'key.created', 'user:op', NULL, '0199aaaa-0001-7000-8000-000000000002', 'k', '{}', '{}', '0', 'h');
            INSERT INTO admin_approval_uses VALUES ('0199aaaa-0001-7000-8000-000000000002', 20);
            INSERT INTO admin_requests VALUES ('0199aaaa-0001-7000-8000-000000000002', 'd', NULL, 1, NULL, 1, 'Outdated');
            INSERT INTO watched_proposals VALUES ('0199aaaa-0001-7000-8000-000000000002');
            INSERT INTO held_erasures VALUES ('0199aaaa-0001-7000-8000-000000000002', 'user:ann', 'Asked');
            INSERT INTO retention_progress VALUES ('Automatic', 32, '0199aaaa-0001-7000-8000-000000000002');
            INSERT INTO secret_settings VALUES ('auth:scim:token', 's', 'f', 2);
            INSERT INTO sign_in_attempts VALUES ('d', 2, 17);
            INSERT INTO completed_setup VALUES ('first-operator');
            INSERT INTO local_groups VALUES ('group:a');
            INSERT INTO managers VALUES ('0199aaaa-0001-7000-8000-000000000009', '0199aaaa-0001-7000-8000-000000000014', 'e2', 23);
            INSERT INTO person_logins VALUES ('user:annlee-acme', '0199aaaa-0001-7000-8000-000000000009', 24);
            INSERT INTO server_availability VALUES (1, 25);
            INSERT INTO incomplete_restores VALUES ('h', 26, 0, 1, 0);
            INSERT INTO freezes
              VALUES ('0199aaaa-0001-7000-8000-000000000016', 29, 'Incident', NULL, '["hotfix"]', 29, NULL, 'user:op', 29, 30,
                '0199aaaa-0001-7000-8000-000000000058', '["production"]', '["shop*"]');
            INSERT INTO freeze_schedules VALUES ('0199aaaa-0001-7000-8000-000000000058', 'Weekend', '["deploy"]', '[]', 'Europe/Berlin',
              '["fri 16:00 to mon 08:00"]', 'user:op', 29, 30, '["production"]', NULL);
            INSERT INTO ready_requests VALUES ('0199aaaa-0001-7000-8000-000000000017', '0199aaaa-0001-7000-8000-000000000016', NULL, 1);
            INSERT INTO start_groups VALUES ('key', 1, 31, 1, '{}', '0199aaaa-0001-7000-8000-000000000017', 1);
            INSERT INTO environment_changes VALUES ('deploy', 2, 'production');
            INSERT INTO hidden_deployments VALUES ('shop', 'key', 34, 1);
            INSERT INTO refused_initiators VALUES ('key commit', 'user:bob', 33);
            INSERT INTO policy_notice_plans VALUES ('deploy', 2);
            INSERT INTO policy_notices
              VALUES ('0199aaaa-0001-7000-8000-000000000042', 'deploy', 2, 'user:a', 'email', 'a@b.c', 1, 21, 'busy', 22);
            INSERT INTO policy_notice_reads VALUES ('user:a', 'deploy', 2);
            INSERT INTO state_rebuild VALUES ('0199aaaa-0001-7000-8000-000000000002', '0199aaaa-0001-7000-8000-000000000001', 1, 2);
            UPDATE approval_requests SET derived_version = NULL;
            INSERT INTO outdated_requests SELECT min(id), 'A fault.' FROM approval_requests;
            INSERT INTO idempotency_keys VALUES ('s', 'h', 't', 11);
            INSERT INTO collected_decisions VALUES ('0199aaaa-0001-7000-8000-000000000002', 'k', NULL, 1769850000000)
            """);
    }

    public async Task DisposeAsync()
    {
        await source.DisposeAsync();
        await target.DisposeAsync();
    }

    [Fact]
    public async Task Copy_to_PostgreSQL_and_back_has_the_same_rows_in_every_table()
    {
        await using var back = new SqliteFile();
        await using var withoutSchema = new PostgresDatabaseOf(await SharedPostgres.CreateDatabaseAsync());
        var rows = await CopyAsync(source, withoutSchema);
        rows["approval_requests"].ShouldBe(61);
        rows.ShouldAllBe(table => table.Value > 0, "a table without rows would not be tested");
        await CopyAsync(withoutSchema, back);
        var (before, after) = (await TablesAsync(source), await TablesAsync(back));
        after.Keys.ShouldBe(before.Keys, ignoreOrder: true);
        foreach (var (table, content) in before)
            after[table].ShouldBe(content, table);
    }

    [Fact]
    public async Task Copied_journal_goes_on_after_its_last_position()
    {
        await CopyAsync(source, target);
        await using var services = target.Compose();
        var newest = await services.GetRequiredService<IEventLog>().NewestAsync(default);
        var entry = new RandomApprovals(12).Next(5_000).Entries[0];
        (await services.GetRequiredService<IJournal>().AppendAsync(entry, default)).Accepted.ShouldBeTrue();
        (await services.GetRequiredService<IEventLog>().NewestAsync(default)).ShouldBe(newest + entry.Rows.Count);
    }

    [Fact]
    public async Task Copy_refuses_a_target_with_rows_and_a_source_in_use()
    {
        await using (await source.OpenAsync())
        {
            var time = new FakeTimeProvider();
            (await Should.ThrowAsync<SchemaException>(time.AdvanceUntilAsync(CopyAsync(source, target, time)))).Message.ShouldContain("is in use by another process");
        }

        await CopyAsync(source, target);
        (await RefusalAsync()).ShouldContain("the database is retired");
        await ReactivateSourceAsync();
        (await RefusalAsync()).ShouldContain("The target database is not empty");
    }

    [Fact]
    public async Task Copy_that_fails_leaves_the_target_empty()
    {
        await source.QueryAsync("INSERT INTO user_preferences VALUES ('user:eve', '{}', 1, NULL); UPDATE api_keys SET id = 'none'");
        await Should.ThrowAsync<Exception>(CopyAsync(source, target));
        foreach (var table in new[] { "approval_requests", "approval_audit_log", "api_keys", "user_preferences" })
            (await target.QueryAsync($"SELECT 1 FROM {table} LIMIT 1")).ShouldBeEmpty(table);
        await source.QueryAsync("UPDATE api_keys SET id = '0199aaaa-0001-7000-8000-000000000003'");
        await CopyAsync(source, target);
    }

    private static async Task<IReadOnlyDictionary<string, long>> CopyAsync(Database from, Database to, TimeProvider? timeOfSource = null)
    {
        await using var origin = from.Compose(timeOfSource);
        await using var destination = to.Compose();
        return (await DatabaseCopy.RunAsync(origin, destination, isTrial: false, default)).Rows;
    }

    private async Task ReactivateSourceAsync()
    {
        await using var services = source.Compose();
        await DatabaseRetirement.ReactivateAsync(services, wasSuccessorUsed: false, default);
    }

    private async Task<string> RefusalAsync() => (await Should.ThrowAsync<SchemaException>(CopyAsync(source, target))).Message;

    private static async Task<Dictionary<string, string>> TablesAsync(SqliteFile file)
    {
        var tables = new Dictionary<string, string>(StringComparer.Ordinal);
        // The schema was made at different times.
        foreach (var name in (await file.QueryAsync("SELECT name FROM sqlite_master WHERE type = 'table' AND name NOT IN ('schema_migrations', 'access_versions')")).Select(row => (string)row[0]!))
        {
            var rows = (await file.QueryAsync($"SELECT * FROM {name}")).Select(row => string.Join('|', row.Select(value => Json(Convert.ToString(value, CultureInfo.InvariantCulture)!))));
            tables[name] = string.Join('\n', rows.Order(StringComparer.Ordinal));
        }

        return tables;
    }

    /// <summary>PostgreSQL keeps some JSON as values, whose text has other spaces and another order.</summary>
    private static string Json(string text)
    {
        if (!text.StartsWith('{') && !text.StartsWith('['))
            return text;
        var value = System.Text.Json.Nodes.JsonNode.Parse(text);
        return value is System.Text.Json.Nodes.JsonObject members && members.All(member => member.Value is System.Text.Json.Nodes.JsonValue)
            ? string.Join(',', members.Select(member => $"{member.Key}={member.Value}").Order(StringComparer.Ordinal))
            : value!.ToJsonString();
    }
}
