using System.Diagnostics.CodeAnalysis;
using System.Runtime.InteropServices;
using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Storage.Commits;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;

namespace Approvals.Storage.Postgres;

/// <summary>The pools for PostgreSQL. Only requests and states share one: other work has planner settings of its own, or must not wait for them.</summary>
/// <remarks>Of several hosts the pools use the primary, also after a failover, unless <c>Target Session Attributes</c> says otherwise.</remarks>
internal sealed class PostgresDatabase : SqlDatabase, IAsyncDisposable
{
    private const int AnswerSeconds = 5;

    // What the promises of the service depend on, whatever the server, the database or the role has as its default. With another synchronous_commit a
    // failover to a synchronous standby would lose acknowledged commits. The statements lock what they check, which needs "read committed": a higher
    // level would fail them instead. The others change how the server reads texts in statements and writes numbers in JSON.
    private static readonly SessionSettings Promises = SessionSettings.None
        .With("synchronous_commit", "on")
        .With("default_transaction_isolation", "read committed")
        .With("standard_conforming_strings", "on")
        .With("extra_float_digits", 1)
        .With("TimeZone", "UTC");

    // Compiling a plan takes at least 10 ms. PostgreSQL compiles by estimated cost, so it would do that even for a poll that finds no rows.
    private static readonly SessionSettings Common = Promises.With("jit", "off");

    private static readonly SessionSettings NoLimits = Common
        .With("statement_timeout", 0)
        .With("lock_timeout", 0)
        .With("idle_in_transaction_session_timeout", 0);

    // The server enforces these limits even when a client hangs: no lock remains, and no open transaction holds back the low-water mark of the event
    // stream. It asks a silent client every 2 s whether it is there, because by default a question that is lost is repeated after 75 s.
    private static SessionSettings ServerLimits(int factor) => WithTimeouts(Common, factor)
        .With("tcp_keepalives_idle", 10)
        .With("tcp_keepalives_interval", 2)
        // The setting of a role could hide the warning that StandbyMonitor needs.
        .With("client_min_messages", "warning");

    private static SessionSettings WithTimeouts(SessionSettings settings, int factor) => settings
        .With("statement_timeout", AnswerSeconds * 1000 * factor)
        .With("lock_timeout", 2000 * factor)
        .With("idle_in_transaction_session_timeout", 10_000 * factor);

    // Tables are joined with arrays, whose sizes the planner has to guess. Only nested loops over an index are right for any size. With a guess that
    // is too high, the planner would also start parallel workers for a few hundred rows, which takes longer than reading the rows.
    private static SessionSettings IndexOnly(int factor) => KeptPlans(factor)
        .With("enable_hashjoin", "off")
        .With("enable_mergejoin", "off")
        .With("max_parallel_workers_per_gather", 0);

    // A session keeps its plans until the table is analyzed again. One that was made for a small table would read all of it after a burst has filled it.
    private static SessionSettings KeptPlans(int factor) => ServerLimits(factor).With("enable_seqscan", "off");

    // An entry that waits longer than this for a lock is separated from its batch, because the other entries in it wait too.
    private static SessionSettings PinnedPlans(int factor) =>
        IndexOnly(factor).With("plan_cache_mode", "force_generic_plan").With("lock_timeout", 500 * factor);

    // A queue is empty at one moment and long at the next. A plan that was kept from an empty queue would read the whole table of a long one.
    private static SessionSettings FreshPlans(int factor) => IndexOnly(factor).With("plan_cache_mode", "force_custom_plan");

    // A generic plan cannot know that one person has three rows and a group has 100,000.
    private static SessionSettings ListPlans(int factor) =>
        ServerLimits(factor).With("plan_cache_mode", "force_custom_plan").With("default_transaction_read_only", "on");

    /// <summary>The application name of the sessions that commit, by which they recognize each other (<see cref="Journal.PostgresBatchWriter"/>).</summary>
    public const string WriterName = "approvals-writer";

    /// <summary>A node writes its heartbeat every second, and marks itself as gone when it stops.</summary>
    public const string RunningNodes = """
        SELECT id FROM cluster_nodes
        WHERE state <> 'gone' AND removed_at IS NULL AND heartbeat_at > clock_timestamp() - interval '10 seconds' ORDER BY id
        """;

    private static readonly bool LacksGssLibrary = OperatingSystem.IsLinux() && !NativeLibrary.TryLoad("libgssapi_krb5.so.2", out _);

    private readonly string connectionString;
    private readonly DatabaseBreaker writes;
    private readonly DatabaseBreaker checks;
    private readonly DatabaseBreaker reads;
    private readonly RefusingGauge backgroundGauge;
    private readonly PostgresPool recorder;
    private volatile bool isBackgroundFailing;
    private volatile bool hasWrittenInBackground;

    /// <remarks>The pools are small, because a server accepts 100 connections by default, and several nodes share them.</remarks>
    [SetsRequiredMembers]
    public PostgresDatabase(
        string connectionString, TimeProvider time, ILogger? log = null, TimeLimits? timeLimits = null, DatabaseOutage? outage = null)
        : base(SqlDialect.Postgres)
    {
        log ??= NullLogger.Instance;
        (Time, TimeLimits) = (time, timeLimits ?? TimeLimits.Standard);
        var factor = TimeLimits.Factor;
        this.connectionString = connectionString;
        outage ??= new DatabaseOutage();
        void BeginOutage(Exception? failure) => outage.Begin(log, failure?.Message);
        writes = new DatabaseBreaker("writes", time, BeginOutage);
        checks = new DatabaseBreaker("checks", time, BeginOutage);
        reads = new DatabaseBreaker("reads", time, BeginOutage);
        Commits = new CommitObserver(log);
        var single = Settings(connectionString, factor, connections: 1);
        single.Pooling = false;
        single.MaxAutoPrepare = 0;
        recorder = new PostgresPool(Open(single, ServerLimits(factor))) { Commits = Commits };
        Rewinds = new RewindWatch(Commits, recorder, log);
        var requests = Open(Settings(connectionString, factor, connections: 8), KeptPlans(factor), Sharing, Rewinds, PoolNames.Requests);
        Requests = new PostgresPool(requests) { OnOutage = BeginOutage, Commits = Commits };
        States = new PostgresPool(requests, reads) { CallLimit = (TimeLimits.Scale(TimeSpan.FromSeconds(AnswerSeconds + 1.5)), time) };
        Lists = OpenLists(connectionString, reads, factor: factor, sharing: Sharing, rewinds: Rewinds);
        // Without the breaker, because it may choose a report to test the server, and would refuse all other reads until the report ends. The time is
        // shorter than that after which proxies usually give up a request.
        Reports = OpenLists(connectionString, breaker: null, maxConnections: 2, seconds: 20, factor, Sharing, Rewinds, PoolNames.Reports);
        // Heartbeats reveal an outage even when no call reaches a breaker, because the node is idle or every call fails during authentication.
        backgroundGauge = new RefusingGauge("background", () => isBackgroundFailing);
        // A database that has accepted a write answers checks and reads too.
        Background = new PostgresPool(
            Open(Settings(connectionString, factor, connections: 3), ServerLimits(factor), Sharing, Rewinds, PoolNames.Background),
            afterWrite: async () =>
            {
                isBackgroundFailing = false;
                hasWrittenInBackground = true;
                await Task.WhenAll(writes.RecordAnswerAsync(), checks.RecordAnswerAsync(), reads.RecordAnswerAsync());
                if (!writes.IsOpen && !checks.IsOpen && !reads.IsOpen)
                    outage.End(log);
            },
            afterNoAnswer: () => isBackgroundFailing = true)
        {
            OnOutage = BeginOutage,
            Commits = Commits,
        };
        var deliveries = Open(
            Settings(connectionString, factor, connections: 8), FreshPlans(factor), Sharing, Rewinds, PoolNames.Deliveries);
        Deliveries = new PostgresPool(deliveries) { OnOutage = BeginOutage };
        var writer = Settings(connectionString, factor, connections: 1);
        writer.Pooling = false;
        // Large enough to send a batch in one piece. The server begins with the first statement as soon as it arrives, and would keep its locks if this
        // process hung before it sent the last one.
        writer.WriteBufferSize = 1024 * 1024;
        writer.ApplicationName = WriterName;
        Writer = Open(writer, PinnedPlans(factor), Sharing, Rewinds);
        Plain = Open(single, WithTimeouts(SessionSettings.None, factor));
        var unlimited = Settings(connectionString, factor, connections: 1);
        unlimited.Pooling = false;
        unlimited.CommandTimeout = 0;
        Migrations = Open(unlimited, NoLimits, rewinds: Rewinds);
        Unlimited = new PostgresPool(Migrations) { OnOutage = BeginOutageOfRunningNode, Commits = Commits };

        // Before a node runs, this pool serves its migrations and commands, which report their own failures.
        void BeginOutageOfRunningNode(Exception? failure)
        {
            if (hasWrittenInBackground)
                BeginOutage(failure);
        }
    }

    public TimeProvider Time { get; }

    public TimeLimits TimeLimits { get; }

    public SessionSharing Sharing { get; } = new();

    public RewindWatch Rewinds { get; }

    /// <summary>For the sessions that commit. They are not pooled, because each has one user, who opens another one when it has ended.</summary>
    public PostgresSource Writer { get; }

    /// <summary>For a session with the settings that the server has for this role and database.</summary>
    public PostgresSource Plain { get; }

    /// <summary>For sessions without time limits. They are not pooled, so closing a connection releases its advisory locks.</summary>
    public PostgresSource Migrations { get; }

    /// <summary>The circuit breaker for an entry of the journal.</summary>
    public DatabaseBreaker BreakerOf(JournalEntry entry) => entry.IsCheck ? checks : writes;

    /// <summary>Records the result of a test for shared sessions. After a change, the idle connections are closed.</summary>
    public void RecordSharing(bool isShared)
    {
        if (Sharing.IsDetected == isShared)
            return;
        Sharing.IsDetected = isShared;
        RenewPools();
    }

    public override Task WatchForLostCommitsAsync(CancellationToken cancellationToken)
    {
        Rewinds.Start();
        // The driver may have kept an unchecked session to a standby.
        if (HasSeveralHosts(new NpgsqlConnectionStringBuilder(connectionString)))
            RenewPools();
        return Rewinds.ObserveAsync(Requests, cancellationToken);
    }

    /// <summary>Opens the pool for lists. It only reads and is separate, so that a slow list cannot delay a commit.</summary>
    /// <param name="seconds">How long one statement may take.</param>
    /// <param name="factor">See <see cref="Application.TimeLimits"/>.</param>
    public static PostgresPool OpenLists(
        string connectionString,
        DatabaseBreaker? breaker,
        int maxConnections = 16,
        int seconds = AnswerSeconds,
        int factor = 1,
        SessionSharing? sharing = null,
        RewindWatch? rewinds = null,
        string name = PoolNames.Lists)
    {
        var settings = Settings(connectionString, factor, maxConnections);
        (settings.CommandTimeout, settings.Timeout) = ((seconds + 1) * factor, seconds * factor);
        settings.ApplicationName = "approvals-reader";
        var session = ListPlans(factor).With("statement_timeout", seconds * 1000 * factor);
        return new PostgresPool(OpenReadOnly(settings, session, sharing, rewinds, name), breaker);
    }

    /// <summary>Opens the pool for Akka's read journal. The caller disposes it.</summary>
    public PostgresSource OpenJournalView()
    {
        var settings = Settings(connectionString, TimeLimits.Factor, connections: 8);
        settings.Pooling = true;
        settings.CommandTimeout = 0;
        // A rebuild holds table locks on another connection while it reads the view. If a schema change queues between the two,
        // PostgreSQL cannot detect the deadlock, so the lock timeout ends it.
        var session = NoLimits.With("default_transaction_read_only", "on").With("lock_timeout", 10_000 * TimeLimits.Factor);
        return OpenReadOnly(settings, session);
    }

    public override async Task ClaimAsync(CancellationToken cancellationToken)
    {
        var nodes = await Unlimited.QueryAsync(RunningNodes, null, row => row.GetString(0), cancellationToken);
        if (nodes.Count > 0)
            throw new SchemaException($"The server is still using this database ({string.Join(", ", nodes)}). Stop it first. If it crashed, wait 10 seconds and try again.");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var pool in new[] { Requests, Lists, Reports, Deliveries, Background, Unlimited, recorder })
            await ((PostgresPool)pool).DisposeAsync();
        await Writer.DisposeAsync();
        await Plain.DisposeAsync();
        Rewinds.Dispose();
        backgroundGauge.Dispose();
        foreach (var breaker in new[] { writes, checks, reads })
            breaker.Dispose();
    }

    private void RenewPools()
    {
        foreach (var pool in new[] { Requests, Lists, Reports, Deliveries, Background })
            ((PostgresPool)pool).Renew();
    }

    private static NpgsqlConnectionStringBuilder Settings(string connectionString, int factor, int connections)
    {
        var settings = new NpgsqlConnectionStringBuilder(connectionString)
        {
            Timeout = AnswerSeconds * factor,
            // Longer than the server's own limit, so that a slow statement can be distinguished from a server that does not answer.
            CommandTimeout = (AnswerSeconds + 1) * factor,
            // A server that hangs does not answer a cancellation either, so the connection is given up soon after.
            CancellationTimeout = 500 * factor,
            TcpKeepAlive = true,
            TcpKeepAliveTime = 10,
            TcpKeepAliveInterval = 5,
            MaxAutoPrepare = 64,
            AutoPrepareMinUsages = 2,
            // A reset would also discard the session settings.
            NoResetOnClose = true,
            MaxPoolSize = connections,
            // The driver would refuse a minimum above this size.
            MinPoolSize = 0,
        };
        // The driver would also set these TCP options on a Unix socket, which fails.
        if (settings.Host?.Split(',').Any(host => host.StartsWith('@') || Path.IsPathRooted(host)) == true)
        {
            settings.TcpKeepAliveTime = 0;
            settings.TcpKeepAliveInterval = 0;
        }

        // The driver tries GSS encryption by default, and .NET prints an error if the library is missing. An explicit requirement stays.
        var isGssOptional = settings.GssEncryptionMode == GssEncryptionMode.Prefer
            && string.IsNullOrEmpty(Environment.GetEnvironmentVariable("PGGSSENCMODE"));
        if (LacksGssLibrary && isGssOptional)
            settings.GssEncryptionMode = GssEncryptionMode.Disable;
        if (string.IsNullOrEmpty(settings.ApplicationName))
            settings.ApplicationName = "approvals";
        return settings;
    }

    private static bool HasSeveralHosts(NpgsqlConnectionStringBuilder settings) => settings.Host?.Contains(',', StringComparison.Ordinal) ?? false;

    private static PostgresSource OpenReadOnly(
        NpgsqlConnectionStringBuilder settings, SessionSettings session, SessionSharing? sharing = null, RewindWatch? rewinds = null,
        string name = PoolNames.Other)
    {
        // A session that is read-only by its own setting never counts as "read-write", on any host.
        if (HasSeveralHosts(settings) && TargetOf(settings) == TargetSessionAttributes.ReadWrite)
            settings.TargetSessionAttributes = "primary";
        return Open(settings, session, sharing, rewinds, name);
    }

    private static PostgresSource Open(
        NpgsqlConnectionStringBuilder settings, SessionSettings session, SessionSharing? sharing = null, RewindWatch? rewinds = null,
        string name = PoolNames.Other)
    {
        var plain = new NpgsqlConnectionStringBuilder(settings.ConnectionString) { MaxAutoPrepare = 0 };
        (SessionSharing, Lazy<PostgresSource>)? unprepared = sharing is null
            ? null
            : (sharing, new Lazy<PostgresSource>(() => Open(plain, session, rewinds: rewinds, name: name)));
        if (!HasSeveralHosts(settings))
            return new PostgresSource(BuilderOf(settings, session, rewinds, name).Build(), session) { Unprepared = unprepared };
        // For several hosts the driver takes the target as an argument, and not from the connection string. It remembers for 2 s that a host did not
        // answer or was no primary, which is half of the time in which a failover has to be noticed.
        var several = new NpgsqlConnectionStringBuilder(settings.ConnectionString) { TargetSessionAttributes = null, HostRecheckSeconds = 2 };
        var hosts = BuilderOf(several, session, rewinds, name).BuildMultiHost();
        return new PostgresSource(hosts.WithTargetSession(TargetOf(settings)), session, hosts) { Unprepared = unprepared };
    }

    // The schema has no types of its own, and the driver knows those of PostgreSQL. Otherwise the first connection of every pool reads all types from the catalog.
    private static NpgsqlDataSourceBuilder BuilderOf(
        NpgsqlConnectionStringBuilder settings, SessionSettings session, RewindWatch? rewinds, string name) =>
        new NpgsqlDataSourceBuilder(settings.ConnectionString) { Name = name }
            .ConfigureTypeLoading(types => types.EnableTypeLoading(false))
            .UsePhysicalConnectionInitializer(session.Apply, async connection =>
            {
                await session.ApplyAsync(connection);
                if (rewinds is not null)
                    await rewinds.CheckAsync(connection);
            });

    private static TargetSessionAttributes TargetOf(NpgsqlConnectionStringBuilder settings) =>
        Enum.TryParse<TargetSessionAttributes>(settings.TargetSessionAttributes?.Replace("-", "", StringComparison.Ordinal), ignoreCase: true, out var target)
            ? target
            : TargetSessionAttributes.ReadWrite;
}
