using Approvals.Application.Holds;
using Approvals.Application.Idempotency;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Storage.Backups;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Sqlite;

[Trait("Tier", "CI")]
public sealed class SqliteBackupTests : IAsyncLifetime
{
    private readonly SqliteFile file = new();
    private readonly List<string> warnings = [];
    private Guid first;

    private string Folder => Path.GetDirectoryName(file.Path)!;

    /// <summary>The name has characters that are special in a URI and in a connection string.</summary>
    private string Backup => Path.Combine(Folder, "backup 100%?#;=.db");

    private BackupObserver Observer => BackupObserver.None with { Warning = warnings.Add };

    public async Task InitializeAsync() => first = await CreateAsync();

    public async Task DisposeAsync() => await file.DisposeAsync();

    [Fact]
    public async Task Restore_keeps_the_backup_and_the_previous_database_and_can_be_undone()
    {
        WriteBackup();
        var bytes = await File.ReadAllBytesAsync(Backup);
        var second = await CreateAsync();

        var result = await RestoreAsync(Backup);

        (await StoredAsync(first, second)).ShouldBe([first]);
        (await File.ReadAllBytesAsync(Backup)).ShouldBe(bytes);
        result.Redo!.Tasks.ShouldHaveSingleItem().Items.ShouldHaveSingleItem().ShouldStartWith($"{second} (pending");
        (await File.ReadAllTextAsync(result.RedoFile!)).ShouldContain(second.ToString());
        if (!OperatingSystem.IsWindows())
            File.GetUnixFileMode(file.Path).ShouldBe(UnixFileMode.UserRead | UnixFileMode.UserWrite);
        (await RestoreAsync(Path.Combine(result.PreviousFolder!, "approvals.db"))).CarryOver.IsComplete.ShouldBeFalse();
        (await StoredAsync(first, second)).ShouldBe([first, second]);
    }

    [Fact]
    public async Task Undoing_a_restore_does_not_revoke_what_the_restore_cancelled()
    {
        WriteBackup();
        await using (var services = await file.OpenAsync())
        {
            var journal = services.GetRequiredService<IJournal>();
            var loaded = await journal.LoadAsync([first], default);
            var decide = new ApprovalCommand.Override(Some.Operator, Outcome.Approved, "Urgent");
            await journal.AppendAsync(CommandSteps.Next(loaded.Approvals[first], loaded.DatabaseTime, decide), default);
            await services.GetRequiredService<ICollectedDecisions>().CollectAsync(first, "job", default);
        }

        var result = await RestoreAsync(Backup);
        var undone = await RestoreAsync(Path.Combine(result.PreviousFolder!, "approvals.db"));

        result.Redo!.Tasks.ShouldHaveSingleItem().Instruction.ShouldContain("are cancelled");
        undone.CarryOver.Carried.ShouldBeEmpty();
    }

    [Fact]
    public async Task Restore_carries_over_the_freezes_that_were_not_lifted()
    {
        WriteBackup();
        Guid current;
        await using (var services = await file.OpenAsync())
        {
            var store = services.GetRequiredService<IFreezeStore>();
            await store.LiftAsync(await store.FreezeAllAsync());
            current = await store.FreezeAllAsync();
        }

        (await RestoreAsync(Backup)).CarryOver.Carried["freezes"].ShouldBe(1);

        await using var restored = await file.OpenAsync();
        (await restored.GetRequiredService<IFreezeStore>().LoadAsync(default)).All.ShouldHaveSingleItem().Id.ShouldBe(current);
    }

    [Fact]
    public async Task Restore_carries_over_a_schedule_without_repeating_its_occurrences()
    {
        WriteBackup();
        var now = TimeProvider.System.GetUtcNow();
        var schedule = TestFreezes.WeeklyAround(now) with { Environments = ["production"], Services = ["shop"] };
        List<(Guid Id, Guid? ScheduleId)> occurrences;
        await using (var services = await file.OpenAsync())
        {
            await services.GetRequiredService<IFreezeScheduleStore>().AddAsync(schedule, TestFreezes.Call, default);
            occurrences = await FreezesAsync(services);
        }

        (await RestoreAsync(Backup)).CarryOver.Carried["freeze schedules"].ShouldBe(1);

        await using var restored = await file.OpenAsync();
        var carried = (await restored.GetRequiredService<IFreezeScheduleStore>().ListAsync(default)).ShouldHaveSingleItem();
        carried.Id.ShouldBe(schedule.Id);
        carried.IsSameAs(schedule).ShouldBeTrue();
        (await restored.GetRequiredService<IFreezeStore>().LoadAsync(default)).All
            .ShouldAllBe(freeze => freeze.HasSameReasonAndScope(schedule));
        (await FreezesAsync(restored)).ShouldBe(occurrences);

        static async Task<List<(Guid Id, Guid? ScheduleId)>> FreezesAsync(IServiceProvider services)
        {
            var freezes = await services.GetRequiredService<IFreezeStore>().LoadAsync(default);
            return [.. freezes.All.Select(freeze => (freeze.Id, freeze.ScheduleId))];
        }
    }

    [Fact]
    public async Task Restore_keeps_an_older_approval_superseded_by_a_start_that_the_backup_lacks()
    {
        var now = TimeProvider.System.GetUtcNow();
        var older = await ApproveInGroupAsync(now.AddMinutes(-2));
        WriteBackup();
        var hotfix = await ApproveInGroupAsync(now.AddMinutes(-1), new ApprovalCommand.Start(Some.Requester, "run"));

        await RestoreAsync(Backup);

        await using var restored = await file.OpenAsync();
        var loaded = await restored.GetRequiredService<IJournal>().LoadAsync([older, hotfix], default);
        loaded.Approvals.Values.ShouldHaveSingleItem().SupersededBy().ShouldBe(hotfix);
    }

    [MatrixTheory(2)]
    [InlineData("empty", "is empty")]
    [InlineData("truncated", "is truncated")]
    [InlineData("short by one byte", "is truncated")]
    [InlineData("zeroed page", "table approval_audit_log")]
    [InlineData("text", "is not a SQLite database")]
    [InlineData("foreign", "is not an Approvals database")]
    [InlineData("newer", "Upgrade the server")]
    [InlineData("missing", "does not exist")]
    [InlineData("itself", "the configured database itself")]
    [InlineData("leftover", "unfinished copy")]
    public async Task Restore_refuses_an_unusable_file_and_changes_nothing(string kind, string reason)
    {
        var unusable = await MakeUnusableAsync(kind);
        var before = await File.ReadAllBytesAsync(file.Path);

        (await Should.ThrowAsync<SchemaException>(() => RestoreAsync(unusable))).Message.ShouldContain(reason);

        (await File.ReadAllBytesAsync(file.Path)).ShouldBe(before);
        Directory.GetDirectories(Folder).ShouldBeEmpty();
        Directory.GetFiles(Folder, "*" + PartialCopy.Suffix).Except([unusable]).ShouldBeEmpty();
    }

    [Fact]
    public async Task Damaged_database_fails_a_backup_and_is_moved_aside_by_a_restore()
    {
        WriteBackup();
        await CreateAsync();
        await file.ZeroRootPageAsync("approval_audit_log");
        var damaged = await File.ReadAllBytesAsync(file.Path);

        var refusal = Should.Throw<SchemaException>(() => SqliteBackup.Write(file.Options(), Backup + "2", Observer, default));
        refusal.Message.ShouldContain("approvals.db is damaged. The table approval_audit_log");
        File.Exists(Backup + "2").ShouldBeFalse();

        var result = await RestoreAsync(Backup, carriesOver: false);
        var kept = await File.ReadAllBytesAsync(Path.Combine(result.PreviousFolder!, "approvals.db"));
        var pages = kept.Chunk(4096).Zip(damaged.Chunk(4096));
        kept.Length.ShouldBe(damaged.Length);
        pages.Count(page => !page.First.SequenceEqual(page.Second)).ShouldBe(1, "only the page with the mark is changed");
        result.Redo!.Unknown.ShouldContain("revoked approvals");
        result.Redo.Tasks.ShouldHaveSingleItem().Instruction.ShouldContain("These requests are lost");
        (await StoredAsync(first)).ShouldBe([first]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Carry_over_from_a_damaged_or_new_database_is_incomplete_and_stays_so_when_it_is_repeated(bool isDamaged)
    {
        WriteBackup();
        if (isDamaged)
        {
            SqliteFaults.ZeroPage(file.Path, await file.RootPageAsync("approval_requests"));
        }
        else
        {
            Array.ForEach(Directory.GetFiles(Folder, "approvals.db*"), File.Delete);
            await CreateAsync();
        }

        (await RestoreAsync(Backup)).CarryOver.IsComplete.ShouldBeFalse();
        (await RestoreAsync(Backup)).CarryOver.IsComplete.ShouldBeFalse();

        (await StoredAsync(first)).ShouldBe([first]);
    }

    [Fact]
    public async Task Backup_of_an_earlier_release_is_not_accepted_as_the_previous_database()
    {
        WriteBackup();
        await file.QueryAsync($"ATTACH '{Backup}' AS b; DELETE FROM b.incomplete_restores");
        (await RestoreAsync(Backup)).CarryOver.IsComplete.ShouldBeTrue();

        File.Copy(Backup, file.Path, overwrite: true);

        (await RestoreAsync(Backup)).CarryOver.Doubt.ShouldNotBeNull().ShouldContain("is itself a backup");
    }

    [Fact]
    public async Task Previous_database_without_a_collection_of_the_backup_does_not_continue_it()
    {
        await InsertAsync("collected_decisions", "approval_id, collected_by", $"'{first}', 'caller'");
        WriteBackup();
        await file.QueryAsync("DELETE FROM collected_decisions");

        (await RestoreAsync(Backup)).CarryOver.Doubt.ShouldNotBeNull().ShouldContain("lacks changes");
    }

    [Fact]
    public async Task Delivery_that_was_being_sent_during_the_backup_is_due_after_the_restore()
    {
        const long FarFuture = 4_102_444_800_000;
        await InsertAsync(
            "approval_notifications", "status, lease_owner, lease_until, next_attempt_at", $"'pending', 'node', {FarFuture}, {FarFuture}");
        WriteBackup();

        await RestoreAsync(Backup);

        var rows = await file.QueryAsync("SELECT max(lease_until, next_attempt_at) FROM approval_notifications");
        ((long)rows[0][0]!).ShouldBeLessThan(FarFuture);
    }

    [Fact]
    public void Backup_removes_only_the_leftovers_of_dead_processes_and_never_overwrites()
    {
        var leftover = Path.Combine(Folder, "killed" + PartialCopy.Suffix);
        File.WriteAllText(leftover, "");
        using var running = new PartialCopy(Backup);

        WriteBackup();

        warnings.ShouldHaveSingleItem().ShouldContain(leftover);
        Directory.GetFiles(Folder, "*" + PartialCopy.Suffix).ShouldBe([running.FilePath]);
        Should.Throw<SchemaException>(WriteBackup).Message.ShouldContain("already exists");
        Should.Throw<IOException>(running.Publish);
    }

    [MatrixTheory]
    [InlineData(0, false)]
    [InlineData(1, false)]
    [InlineData(2, false)]
    [InlineData(2, true)]
    public async Task Interrupted_restore_prevents_startup_and_is_completed_by_the_next_one(int movedFiles, bool isCopyInPlace)
    {
        WriteBackup();
        var second = await CreateInWriteAheadLogAsync();
        var folder = Directory.CreateDirectory(file.Path + ".restoring").FullName;
        foreach (var name in new[] { file.Path, file.Path + "-wal" }.Take(movedFiles))
            File.Move(name, Path.Combine(folder, Path.GetFileName(name)));
        if (isCopyInPlace)
            File.Copy(Backup, file.Path);

        await using (var services = file.Compose())
        {
            var refusal = await Should.ThrowAsync<SchemaException>(() => services.GetRequiredService<ISchema>().PrepareAsync(default));
            refusal.Message.ShouldContain("Run 'db restore' again");
        }

        var result = await RestoreAsync(Backup);
        result.Redo!.Tasks.ShouldHaveSingleItem().Items.ShouldHaveSingleItem().ShouldStartWith(second.ToString());
        (await StoredAsync(first, second)).ShouldBe([first]);
    }

    [Fact]
    public async Task Restore_that_was_killed_after_it_retired_the_previous_database_is_completed_by_the_next_one()
    {
        WriteBackup();
        await CreateAsync();
        var folder = file.Path + ".restoring";
        Directory.Move((await RestoreAsync(Backup)).PreviousFolder!, folder);
        await File.WriteAllTextAsync(Path.Combine(folder, "retiring"), "");

        var result = await RestoreAsync(Backup);

        result.CarryOver.IsComplete.ShouldBeTrue();
        (await DatabaseRetirement.IsFileRetiredAsync(Path.Combine(result.PreviousFolder!, "approvals.db"), default)).ShouldBe(true);
    }

    [Fact]
    public async Task Restore_reports_a_previous_file_that_cannot_be_marked()
    {
        WriteBackup();
        SqliteFaults.ZeroPage(file.Path, await file.RootPageAsync("schema_migrations"));

        (await RestoreAsync(Backup)).CarryOver.Retirement.ShouldNotBeNull().Failure.ShouldNotBeNull().ShouldContain("malformed");
    }

    [Fact]
    public async Task Restore_lists_each_kind_of_change_since_the_backup()
    {
        await InsertAsync("api_keys", "id, name, key_hash", "'old-key', 'deploy', 'a'");
        await InsertAsync("people", "id", "'p1'");
        await InsertAsync("person_names", "name, person_id", "'user:ann', 'p1'");
        await InsertAsync("local_accounts", "person_id, name", "'p1', 'user:ann'");
        await InsertAsync("local_accounts", "person_id, name", "'p2', 'user:erased-account'");
        await InsertAsync("known_people", "person", "'user:erased-profile'");
        await InsertAsync("directory_users", "id, name", "'u1', 'user:scim'");
        await InsertAsync("directory_groups", "id, name", "'g1', 'group:ops'");
        await InsertAsync("directory_members", "group_id, user_id", "'g1', 'u1'");
        WriteBackup();
        await file.QueryAsync("""
            UPDATE api_keys SET revoked_at = 1; UPDATE people SET left_at = 1;
            UPDATE approval_requests SET status = 'rejected', decided_at = 1;
            DELETE FROM known_people; DELETE FROM local_accounts WHERE person_id = 'p2';
            DELETE FROM directory_users; DELETE FROM directory_members
            """);
        await InsertAsync("api_keys", "id, name, key_hash", "'new-key', 'ci', 'b'");
        await InsertAsync("account_changes", "person_id, type", "'p1', 'deactivated'");
        await InsertAsync("signed_out_people", "person_digest", $"'{Domain.Audit.HashChain.Sha256("user:ann")}'");
        await InsertAsync("policy_changes", "name, type", "'refunds', 'deleted'");
        await InsertAsync("signing_keys", "key_id", "'new-signer'");
        await InsertAsync("collected_decisions", "approval_id, collected_by", $"'{first}', 'caller'");
        string[] events = ["revoked", "erased", "allowance-ended", "redeemed", "vote-retracted"];
        foreach (var (index, type) in events.Index())
            await InsertAsync("approval_audit_log", "approval_id, version, type", $"'{first}', {10 + index}, '{type}'");

        var redo = (await RestoreAsync(Backup, carriesOver: false)).Redo!;

        redo.Unknown.ShouldBeEmpty();
        var id = first.ToString();
        redo.Tasks.Select(task => task.Items.Single()).ShouldBe(
        [
            id, "old-key (deploy)", "user:ann", "user:ann (deactivated)", "user:scim", "user:scim in group:ops", "user:ann",
            "refunds (deleted)", id, "user:erased-profile", "user:erased-account", id, id, id, id, $"{id} (was rejected)", "new-signer",
            "new-key (ci)", $"{id} ({string.Join(',', events)})",
        ]);
    }

    [Fact]
    public async Task Incomplete_restore_lists_kinds_of_changes_that_it_does_not_know()
    {
        await InsertAsync("admin_log", "type, hash", "'gate.opened', 'a'");
        WriteBackup();
        await InsertAsync("admin_log", "type, hash, subject, payload", """'gate.closed', 'b', 'gate:north', '{"after":{"days":2}}'""");
        await InsertAsync("admin_log", "type, hash, payload", """'gate.erased', 'c', '{"after":null}'""");
        await InsertAsync("approval_audit_log", "approval_id, version, type", $"'{first}', 10, 'vetoed'");

        var redo = (await RestoreAsync(Backup, carriesOver: false)).Redo!;

        redo.Tasks.SelectMany(task => task.Items).ShouldBe(
        [
            """1970-01-01T00:00:00.007Z gate.closed gate:north {"days":2}""", "1970-01-01T00:00:00.007Z gate.erased", $"{first} (vetoed)",
        ]);
    }

    [Fact]
    public async Task Backup_without_the_directory_tables_is_compared_in_full()
    {
        WriteBackup();
        await file.QueryAsync(
            $"ATTACH '{Backup}' AS b; DROP TABLE b.directory_members; DROP TABLE b.directory_users; DROP TABLE b.directory_groups");

        (await RestoreAsync(Backup, carriesOver: false)).Redo!.Unknown.ShouldBeEmpty();
    }

    private async Task<string> MakeUnusableAsync(string kind)
    {
        WriteBackup();
        switch (kind)
        {
            case "empty" or "truncated" or "short by one byte":
                SqliteFaults.Truncate(Backup, kind switch { "empty" => 0, "truncated" => 8192, _ => new FileInfo(Backup).Length - 1 });
                return Backup;
            case "zeroed page":
                SqliteFaults.ZeroPage(Backup, await file.RootPageAsync("approval_audit_log"));
                return Backup;
            case "text":
                await File.WriteAllTextAsync(Backup, "PGDMP");
                return Backup;
            case "foreign" or "newer":
                var change = kind == "foreign"
                    ? "DROP TABLE b.approval_requests"
                    : "INSERT INTO b.schema_migrations (version, name, checksum, applied_at, compatible_from) "
                        + "VALUES (999, 'future', '', 0, 999)";
                await file.QueryAsync($"ATTACH '{Backup}' AS b; {change}");
                return Backup;
            case "itself":
                return File.CreateSymbolicLink(Backup + ".link", file.Path).FullName;
            case "leftover":
                File.Move(Backup, Backup + PartialCopy.Suffix);
                return Backup + PartialCopy.Suffix;
            default:
                return Backup + ".missing";
        }
    }

    /// <summary>Fills the other required columns with arbitrary values.</summary>
    private async Task InsertAsync(string table, string columns, string values)
    {
        var required = await file.QueryAsync($"SELECT name FROM pragma_table_info('{table}') WHERE \"notnull\" AND name <> 'position'");
        var others = required.Select(row => (string)row[0]!).Except(columns.Split(", ")).ToList();
        var names = string.Concat(others.Select(name => ", " + name));
        await file.QueryAsync($"INSERT INTO {table} ({columns}{names}) VALUES ({values}{string.Concat(others.Select(_ => ", 7"))})");
    }

    private void WriteBackup() => SqliteBackup.Write(file.Options(), Backup, Observer, default);

    private Task<RestoreResult> RestoreAsync(string path, bool carriesOver = true)
    {
        var carryOver = new CarryOver(options => new ServiceCollection().AddStorage(options).BuildServiceProvider())
        {
            OnlyRecords = !carriesOver,
        };
        return SqliteRestore.RunAsync(file.Options(), path, carryOver, Observer, default);
    }

    private async Task<Guid> ApproveInGroupAsync(DateTimeOffset at, params ApprovalCommand[] later)
    {
        await using var services = await file.OpenAsync();
        var journal = services.GetRequiredService<IJournal>();
        var created = CommandSteps.Create(Guid.CreateVersion7(), at, Some.Create(Some.Request(min: 1) with { Concurrency = "production" }));
        (await journal.AppendAsync(created, default)).Accepted.ShouldBeTrue();
        var stored = (await journal.LoadAsync([created.Id], default)).Approvals[created.Id];
        (await journal.AppendAsync(CommandSteps.Next(stored, at, [Some.Approve(Some.Ann), .. later]), default)).Accepted.ShouldBeTrue();
        return created.Id;
    }

    private async Task<Guid> CreateAsync()
    {
        await using var services = await file.OpenAsync();
        return await AppendAsync(services);
    }

    /// <summary>Leaves the files as a killed server does: the new request is only in the write-ahead log.</summary>
    private async Task<Guid> CreateInWriteAheadLogAsync()
    {
        var database = await File.ReadAllBytesAsync(file.Path);
        Guid id;
        await using (var services = await file.OpenAsync())
        {
            id = await AppendAsync(services);
            File.Copy(file.Path + "-wal", Backup + ".log");
        }

        await File.WriteAllBytesAsync(file.Path, database);
        File.Move(Backup + ".log", file.Path + "-wal", overwrite: true);
        return id;
    }

    private static async Task<Guid> AppendAsync(ServiceProvider services)
    {
        var create = CommandSteps.Create(Guid.CreateVersion7(), TimeProvider.System.GetUtcNow());
        (await services.GetRequiredService<IJournal>().AppendAsync(create, default)).Accepted.ShouldBeTrue();
        return create.Id;
    }

    private async Task<Guid[]> StoredAsync(params Guid[] ids)
    {
        await using var services = await file.OpenAsync();
        var stored = (await services.GetRequiredService<IJournal>().LoadAsync(ids, default)).Approvals;
        return [.. ids.Where(stored.ContainsKey)];
    }
}
