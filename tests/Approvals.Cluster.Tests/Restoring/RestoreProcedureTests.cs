using System.Net;
using System.Net.Sockets;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Npgsql;

namespace Approvals.Cluster.Tests.Restoring;

/// <summary>Runs each restore procedure of the manual. No rejection, revocation or use from after the backup opens a gate.</summary>
[Trait("Tier", "Release")]
public sealed class RestoreProcedureTests
{
    private const string Backup = "backup.md";
    private const string Restore = "restore.md";

    private static readonly Person Ci = Person.Of("ci", "requester");

    [Theory]
    [InlineData("sqlite", true)]
    [InlineData("sqlite", false)]
    [InlineData("postgres", true)]
    [InlineData("postgres", false)]
    public async Task Restore_from_a_backup(string provider, bool hasPrevious)
    {
        await using var site = await Installation.CreateAsync(provider);
        await site.StartAsync();
        var restrictions = await LostRestrictions.PrepareAsync(site.Node);
        await BackUpAsync(site, provider);
        await restrictions.RestrictAsync(site.Node);

        await site.StopAsync();
        await RestoreAsync(site, provider, hasPrevious);
        await site.StartAsync();

        await restrictions.ShouldHoldAsync(site.Node, isComplete: hasPrevious);
        await ShouldReportAsync(site, "ok");
    }

    [Fact]
    public async Task Nightly_backup_copies_the_configured_database()
    {
        await using var site = await Installation.CreateAsync("sqlite");
        site.UseFile("custom/gate.db");
        await site.StartAsync();
        var restrictions = await LostRestrictions.PrepareAsync(site.Node);
        var commands = Manual.BlocksOf(Backup, "Back up every night")[0].Split('\n')
            .Where(line => line.StartsWith("ExecStart", StringComparison.Ordinal))
            .Select(line => line.Split('=', 2)[1].Replace("/bin/sh -c '/opt/approvals/", "", StringComparison.Ordinal).TrimEnd('\''));
        var script = string.Join('\n', commands)
            .Replace("$$", "$", StringComparison.Ordinal)
            .Replace("%%", "%", StringComparison.Ordinal)
            .Replace("/var/backups/approvals", "nightly", StringComparison.Ordinal);

        await site.RunAsync($"mkdir nightly\n{script}\nmv nightly/approvals-*.db approvals-backup.db");

        await restrictions.RestrictAsync(site.Node);
        await site.StopAsync();
        await RestoreAsync(site, "sqlite", hasPrevious: true);
        await site.StartAsync();
        await restrictions.ShouldHoldAsync(site.Node, isComplete: true);
    }

    [Theory]
    [InlineData("sqlite", 0)]
    [InlineData("postgres", 1)]
    public async Task Drill_contacts_nobody_and_leaves_the_running_server_alone(string provider, int block)
    {
        using var receiver = new TcpListener(IPAddress.Loopback, 0);
        receiver.Start();
        await using var site = await Installation.CreateAsync(provider);
        await site.StartAsync();
        var restrictions = await LostRestrictions.PrepareAsync(site.Node);
        await BackUpAsync(site, provider);
        await restrictions.RestrictAsync(site.Node);

        var output = await site.RunAsync($"""
            export Channels__Webhook__Url=http://{receiver.LocalEndpoint} Channels__Webhook__SigningSecret={new string('A', 32)}
            export Channels__Webhook__AllowPrivateNetworks=true Channels__Default=webhook
            {Manual.BlocksOf(Backup, "Test a restore")[block]}
            """);

        output.ShouldMatch("(?s) 0 faults.* 0 different");
        receiver.Pending().ShouldBeFalse();
        await restrictions.ShouldHoldAsync(site.Node, isComplete: true);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Dump_without_a_carry_over_is_an_incomplete_restore_unless_the_nodes_were_stopped(bool wasRunning)
    {
        await using var site = await Installation.CreateAsync("postgres");
        await site.StartAsync();
        var restrictions = await LostRestrictions.PrepareAsync(site.Node);
        if (wasRunning)
            await BackUpAsync(site, "postgres");
        await restrictions.RestrictAsync(site.Node);
        await site.StopAsync();
        if (!wasRunning)
            await BackUpAsync(site, "postgres");

        await site.RunAsync(Manual.StepsOf(Restore, "Restore PostgreSQL from a backup")[0]);
        site.UseDatabase("approvals_restored");
        await site.StartAsync();

        await restrictions.ShouldHoldAsync(site.Node, isComplete: !wasRunning);
        await ShouldReportAsync(site, wasRunning ? "failing" : "ok");
    }

    [Theory]
    [InlineData("missing", "cannot be opened")]
    [InlineData("copy", "not in use after the backup")]
    [InlineData("older", "lacks changes that the backup has")]
    public async Task Wrong_previous_database_leaves_the_restore_incomplete(string previous, string error)
    {
        await using var site = await Installation.CreateAsync("postgres");
        await site.StartAsync();
        await site.RunAsync("createdb older && pg_dump approvals | psql -q older");
        var restrictions = await LostRestrictions.PrepareAsync(site.Node);
        await BackUpAsync(site, "postgres");
        await site.RunAsync("createdb copy && pg_restore --dbname=copy approvals.dump");
        await restrictions.RestrictAsync(site.Node);
        await site.StopAsync();
        var script = string.Concat(Manual.StepsOf(Restore, "Restore PostgreSQL from a backup"))
            .Replace("Database=approvals\" &&", $"Database={previous}\" &&", StringComparison.Ordinal);

        (await Should.ThrowAsync<InvalidOperationException>(() => site.RunAsync(script))).Message.ShouldContain(error);

        site.UseDatabase("approvals_restored");
        await site.StartAsync();
        await restrictions.ShouldHoldAsync(site.Node, isComplete: false);
        await ShouldReportAsync(site, "failing");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Point_in_time_recovery(bool hasPrevious)
    {
        await using var site = await Installation.CreateAsync("postgres");
        await site.StartAsync();
        var restrictions = await LostRestrictions.PrepareAsync(site.Node);
        var steps = await PrepareRecoveryAsync(site);
        await restrictions.RestrictAsync(site.Node);

        await site.StopAsync();
        await site.RunAsPostgresAsync(steps[0] + steps[1] + (hasPrevious ? steps[2] : ""));
        await site.RunAsync(hasPrevious ? steps[3] : WithoutPrevious(steps[3]));
        await site.StartAsync();

        await restrictions.ShouldHoldAsync(site.Node, isComplete: hasPrevious);
    }

    [Fact]
    public Task Point_in_time_recovery_with_a_node_left_up() => RecoverWithNodeUpAsync(timeoutMs: null);

    /// <summary>The deadline is over a minute after the recovery, so only the recorded restore can prevent the approval.</summary>
    [Fact]
    public Task Deadline_after_a_recovery_with_a_node_left_up_rejects() => RecoverWithNodeUpAsync(timeoutMs: 100_000);

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Restore_a_snapshot(string provider)
    {
        await using var site = await Installation.CreateAsync(provider);
        await site.StartAsync();
        var restrictions = await LostRestrictions.PrepareAsync(site.Node);
        await site.StopAsync();
        await site.RunAsync(provider == "sqlite" ? "cp -a data snapshot" : "createdb --template=approvals snapshot");
        await site.StartAsync();
        await restrictions.RestrictAsync(site.Node);

        await site.StopAsync();
        if (provider == "sqlite")
            await site.RunAsync("rm -r data && mv snapshot data");
        else
            site.UseDatabase("snapshot");
        await site.RunAsync(Manual.StepsOf(Restore, "Restore a snapshot").Single());
        await site.StartAsync();

        await restrictions.ShouldHoldAsync(site.Node, isComplete: false);
    }

    [Theory]
    [InlineData("sqlite", true)]
    [InlineData("sqlite", false)]
    [InlineData("postgres", true)]
    [InlineData("postgres", false)]
    public async Task Roll_back_to_the_previous_release(string provider, bool isFromBackup)
    {
        await using var site = await Installation.CreateAsync(provider);
        var restrictions = await UpgradeAndRestrictAsync(site, provider);

        Manual.StepsOf("upgrade.md", "Roll back from a backup").ShouldBeEmpty();
        if (isFromBackup)
            await RestoreAsync(site, provider, hasPrevious: true);
        await site.RunAsync(Manual.StepsOf("upgrade.md", "Revert database migrations").Single());
        await site.StartAsync(ReleasedServer.Previous);

        await restrictions.ShouldHoldAsync(site.Node, isComplete: true);
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Previous_release_keeps_approvals_expired_after_an_incomplete_restore(string provider)
    {
        await using var site = await Installation.CreateAsync(provider);
        var restrictions = await UpgradeAndRestrictAsync(site, provider);
        await RestoreAsync(site, provider, hasPrevious: false);

        await site.RunAsync(Manual.StepsOf("upgrade.md", "Revert database migrations").Single());
        await site.StartAsync(ReleasedServer.Previous);

        await restrictions.ShouldHoldAsync(site.Node, isComplete: false);
    }

    private static async Task RecoverWithNodeUpAsync(int? timeoutMs)
    {
        await using var site = await Installation.CreateAsync("postgres");
        await site.StartAsync(isRestarted: true);
        var restrictions = await LostRestrictions.PrepareAsync(site.Node, timeoutMs ?? 3_600_000);
        var steps = await PrepareRecoveryAsync(site);
        await restrictions.RestrictAsync(site.Node);

        await site.RunAsPostgresAsync(steps[0]);
        await Task.WhenAll(restrictions.ShouldNeverOpenRevokedGateAsync(site.Node), site.RunAsPostgresAsync(steps[1]));

        // The circuit breaker for writes closes with the next heartbeat.
        await Eventually.Async(async () => (await Ci.PostAsync(site.Node.Client, "/api/approvals", new { title = "Up" })).Status == 201);
        await restrictions.ShouldHoldAsync(site.Node, isComplete: false);
        await ShouldReportAsync(site, "failing");
        await site.Node.ReadyAsync();
        var later = await LostRestrictions.ApproveAsync(site.Node);
        (await site.RunAsync("approvals-server db carry-over --none")).ShouldContain("Confirmed");
        await ShouldReportAsync(site, "ok");
        (await LostRestrictions.GateAsync(site.Node, later)).ShouldBe(200);
        if (timeoutMs is not null)
            await restrictions.ShouldTimeOutAsync(site.Node);
    }

    private static async Task<LostRestrictions> UpgradeAndRestrictAsync(Installation site, string provider)
    {
        await site.StartAsync(ReleasedServer.Previous);
        var restrictions = await LostRestrictions.PrepareAsync(site.Node);
        await BackUpAsync(site, provider);
        await site.StopAsync();
        await site.StartAsync();
        await restrictions.RestrictAsync(site.Node);
        await site.StopAsync();
        return restrictions;
    }

    private static Task<string> BackUpAsync(Installation site, string provider) =>
        site.RunAsync(Manual.BlocksOf(Backup, provider == "sqlite" ? "Back up SQLite" : "Back up PostgreSQL").Single());

    private static async Task RestoreAsync(Installation site, string provider, bool hasPrevious)
    {
        if (provider == "sqlite")
        {
            await site.RunAsync((hasPrevious ? "" : "rm data/*\n") + Manual.StepsOf(Restore, "Restore SQLite from a backup").Single());
            return;
        }

        var script = string.Concat(Manual.StepsOf(Restore, "Restore PostgreSQL from a backup"));
        await site.RunAsync(hasPrevious ? script : "dropdb approvals\n" + WithoutPrevious(script));
        site.UseDatabase("approvals_restored");
    }

    private static string WithoutPrevious(string commands)
    {
        var start = commands.IndexOf("--from \"", StringComparison.Ordinal);
        return commands[..start] + "--none" + commands[commands.IndexOf(" &&", start, StringComparison.Ordinal)..];
    }

    /// <summary>Takes a base backup, and returns the steps that recover to the present moment.</summary>
    private static async Task<List<string>> PrepareRecoveryAsync(Installation site)
    {
        await site.RunAsPostgresAsync(Manual.BlocksOf(Backup, "Point-in-time recovery (PITR)")[1]);
        await using var connection = new NpgsqlConnection(site.Postgres.ConnectionString("postgres") + ";Pooling=false");
        await connection.OpenAsync();
        await using var query = new NpgsqlCommand("SELECT clock_timestamp()::text", connection);
        var now = (string)(await query.ExecuteScalarAsync())!;
        return Manual.StepsOf(Restore, "Recover to a point in time")
            .ConvertAll(step => step.Replace("2026-01-31 09:30:00+00", now, StringComparison.Ordinal));
    }

    /// <summary><c>doctor</c> runs the node's health checks, and exits with an error if one fails.</summary>
    private static async Task ShouldReportAsync(Installation site, string status)
    {
        var report = await site.RunAsync("approvals-server doctor || true");
        report.ShouldContain(status == "ok" ? "no restore is waiting" : "the database lost changes");
    }
}
