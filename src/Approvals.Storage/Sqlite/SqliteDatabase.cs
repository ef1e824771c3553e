using System.Collections.Concurrent;
using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Storage.Commits;
using Approvals.Storage.Postgres;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Storage.Sqlite;

/// <summary>A SQLite file that only one process uses. One connection writes, the others read. Each has its own thread, because SQLite's calls block.</summary>
internal sealed class SqliteDatabase : SqlDatabase, IDisposable
{
    /// <summary>The same limit as on PostgreSQL.</summary>
    private static readonly TimeSpan ReportLimit = TimeSpan.FromSeconds(20);

    private readonly string path;
    private readonly ILogger log;
    private readonly SqliteFailures failures;
    private readonly RefusingGauge gauge;
    private readonly TimeProvider time;
    private readonly SqliteWorkers reader;
    private readonly SqliteWorkers lists;
    private readonly SqliteWorkers reports;
    private readonly SqliteWorkers exports;
    private FileStream? fileLock;

    [SetsRequiredMembers]
    public SqliteDatabase(string connectionString, TimeProvider time, ILogger? log = null, TimeLimits? timeLimits = null)
        : base(SqlDialect.Sqlite)
    {
        var settings = connectionString.Contains('=', StringComparison.Ordinal)
            ? new SqliteConnectionStringBuilder(connectionString)
            : new SqliteConnectionStringBuilder { DataSource = connectionString };
        this.time = time;
        settings.DataSource = path = Path.GetFullPath(settings.DataSource);
        FirstUse = new SqliteFirstUse(path);
        settings.Pooling = false;
        settings.Mode = SqliteOpenMode.ReadWriteCreate;
        this.log = log ?? NullLogger.Instance;
        Commits = new CommitObserver(this.log);
        failures = new SqliteFailures(path, this.log);
        gauge = new RefusingGauge("writes", failures.IsRefusingWrites);
        Writer = new SqliteWorkers(settings.ConnectionString, isWriter: true, failures, time, threadCount: 1);
        settings.Mode = SqliteOpenMode.ReadOnly;
        ReaderConnectionString = settings.ConnectionString;
        reader = new SqliteWorkers(settings.ConnectionString, isWriter: false, failures, time, threadCount: 2);
        lists = new SqliteWorkers(settings.ConnectionString, isWriter: false, failures, time, threadCount: 4);
        reports = new SqliteWorkers(settings.ConnectionString, isWriter: false, failures, time, threadCount: 1);
        exports = new SqliteWorkers(settings.ConnectionString, isWriter: false, failures, time, threadCount: 1);
        Requests = States = Deliveries = Background = new SqlitePool(reader, Writer, Commits);
        // With threads of its own, because a long list or report must not delay a vote, which may have to read the state of its approval.
        Lists = Unlimited = new SqlitePool(lists, Writer, Commits);
        // One thread each, because these queries use the server's own CPUs. The limit is in real time, as on PostgreSQL.
        var limit = (timeLimits ?? TimeLimits.Standard).Scale(ReportLimit);
        Reports = new SqliteReportPool(new SqlitePool(reports, Writer, Commits), limit, TimeProvider.System);
        Exports = new SqliteReportPool(new SqlitePool(exports, Writer, Commits), limit, TimeProvider.System);
    }

    public string FilePath => path;

    public string ReaderConnectionString { get; }

    /// <summary>An empty file is not a database.</summary>
    public bool Exists => !SqliteFiles.IsMissingOrEmpty(path);

    public SqliteFirstUse FirstUse { get; }

    public SqliteWorkers Writer { get; }

    public override string? Damage => failures.Damage;

    /// <inheritdoc cref="SqliteFailures.LastRefusal"/>
    public string? LastRefusal => failures.LastRefusal;

    /// <summary>Explains that the database's files may be in two places; null if no restore is under way.</summary>
    public string? UnfinishedRestore => SqliteFiles.RestoreFolderOf(path) is var folder && Directory.Exists(folder)
        ? $"A restore did not finish. Run 'db restore' again. The previous database is preserved, wholly or partly in {folder}."
        : null;

    /// <summary>Locks the database, and creates it if its path was never used.</summary>
    public override async Task ClaimAsync(CancellationToken cancellationToken)
    {
        var isFirstClaim = fileLock is null;
        var isUnused = isFirstClaim && FirstUse.IsUnused();
        await LockAsync(cancellationToken);
        if (UnfinishedRestore is { } unfinished)
            throw new SchemaException(unfinished);
        try
        {
            if (isUnused)
                FirstUse.Begin();
            var isEmpty = SqliteFiles.IsMissingOrEmpty(path);
            if (isEmpty)
                FirstUse.RequireUnused();
            if (isFirstClaim && isEmpty)
                log.LogInformation("Creating the database {Path}", path);
            else if (isFirstClaim)
                log.LogInformation("Using the database {Path}", path);
            // A marker that is left from a retired file does not describe a new one.
            if (!Exists)
                File.Delete(SqliteFiles.MoveMarkerOf(path));
            CreateFile(path);
        }
        catch (Exception fault) when (SqliteCauses.IsFileError(fault))
        {
            throw Unwritable(fault);
        }
    }

    /// <summary>Locks the file for this process, and creates its directory. The lock ends with the process, however that ends.</summary>
    public async Task LockAsync(CancellationToken cancellationToken)
    {
        for (var startedAt = time.GetTimestamp(); fileLock is null;)
        {
            try
            {
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                fileLock = new FileStream(SqliteFiles.LockOf(path), FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            }
            catch (IOException taken) when (IsLockConflict(taken))
            {
                // A program that another process starts holds the lock of that one for a moment, also after the process has ended.
                if (time.GetElapsedTime(startedAt) >= TimeSpan.FromSeconds(2))
                {
                    throw new SchemaException(
                        $"{path} is in use by another process. Stop that process first, because SQLite supports only one server. "
                        + "To run multiple nodes, use PostgreSQL.",
                        taken);
                }

                await Task.Delay(TimeSpan.FromMilliseconds(50), time, cancellationToken);
            }
            catch (Exception fault) when (SqliteCauses.IsFileError(fault))
            {
                throw Unwritable(fault);
            }
        }
    }

    /// <summary>EWOULDBLOCK on Linux and on macOS, and ERROR_SHARING_VIOLATION on Windows.</summary>
    public static bool IsLockConflict(Exception? fault) => fault is IOException { HResult: 11 or 35 or unchecked((int)0x80070020) };

    /// <summary>Creates an empty database, unless there is a file. Only its owner may read it and its log, because the keys of sessions are in it.</summary>
    public static void CreateFile(string path)
    {
        if (!OperatingSystem.IsWindows() && !File.Exists(path))
            new FileStream(path, new FileStreamOptions { Mode = FileMode.OpenOrCreate, Access = FileAccess.Write, UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite }).Dispose();
    }

    public void Dispose()
    {
        reader.Dispose();
        lists.Dispose();
        reports.Dispose();
        exports.Dispose();
        Writer.Dispose();
        gauge.Dispose();
        fileLock?.Dispose();
    }

    private SchemaException Unwritable(Exception fault) => new(SqliteCauses.FindWriteObstacle(path) ?? fault.Message, fault);
}

internal sealed class SqlitePool(SqliteWorkers reader, SqliteWorkers writer, CommitObserver commits) : ISqlPool
{
    public Task<T> ReadAsync<T>(Func<DbConnection, Task<T>> read, CancellationToken cancellationToken) =>
        reader.RunAsync(session => Completed(read(session.Connection)), cancellationToken);

    public Task<T> WriteAsync<T>(Func<DbConnection, Task<T>> write, CancellationToken cancellationToken) =>
        TransactionAsync(write, cancellationToken);

    public Task<T> TransactionAsync<T>(Func<DbConnection, Task<T>> work, CancellationToken cancellationToken) => commits.ObserveAsync(
        observed => writer.RunAsync(session => session.Transaction(() => Completed(observed(session.Connection))), cancellationToken),
        work);

#pragma warning disable RS0030 // SQLite's calls have completed when they return. Only a rebuild waits here, and it blocks a dedicated thread.
    private static T Completed<T>(Task<T> call) => call.GetAwaiter().GetResult();
#pragma warning restore RS0030
}

/// <summary>Threads, each with a connection of its own, that take work from one bounded queue.</summary>
internal sealed class SqliteWorkers : IDisposable
{
    /// <summary>Each work gets the connection from a function, because that may have to open it, and returns whether the connection can be used again.</summary>
    private readonly BlockingCollection<Func<Func<SqliteSession>, bool>> queue = new(boundedCapacity: 4096);
    private readonly Func<SqliteSession> open;
    private readonly List<Thread> threads;
    private readonly bool isWriter;
    private readonly SqliteFailures failures;

    public SqliteWorkers(string connectionString, bool isWriter, SqliteFailures failures, TimeProvider time, int threadCount)
    {
        this.isWriter = isWriter;
        this.failures = failures;
        var pragmas = isWriter ? "journal_mode=WAL; synchronous=FULL; foreign_keys=OFF" : "query_only=ON";
        open = () => new SqliteSession(connectionString, pragmas, time);
        threads = [.. Enumerable.Range(0, threadCount).Select(_ => new Thread(Work) { IsBackground = true, Name = "sqlite" })];
        threads.ForEach(thread => thread.Start());
    }

    /// <exception cref="JournalUnavailableException">The database does not answer.</exception>
    /// <exception cref="JournalOverloadedException">Too many calls are waiting.</exception>
    public Task<T> RunAsync<T>(Func<SqliteSession, T> work, CancellationToken cancellationToken = default)
    {
        var answer = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            return queue.TryAdd(Run) ? answer.Task : throw new JournalOverloadedException("Too many operations are waiting for the database. Try again later.");
        }
        catch (InvalidOperationException closed)
        {
            throw new JournalUnavailableException("The database is closed.", closed);
        }

        bool Run(Func<SqliteSession> session)
        {
            if (cancellationToken.IsCancellationRequested)
                return answer.TrySetCanceled(cancellationToken);
            try
            {
                var result = work(session());
                if (isWriter)
                    failures.RecordWrite();
                return answer.TrySetResult(result);
            }
            catch (Exception fault)
            {
                var isUnavailable = IsUnavailable(fault);
                answer.TrySetException(isUnavailable ? failures.RecordFailure(fault, isWriter) : fault);
                return !isUnavailable;
            }
        }
    }

    public void Dispose()
    {
        queue.CompleteAdding();
        threads.ForEach(thread => thread.Join());
    }

    private void Work()
    {
        SqliteSession? session = null;
        Func<SqliteSession> current = () => session ??= open();
        foreach (var run in queue.GetConsumingEnumerable())
        {
            if (run(current))
                continue;
            // The connection may be in any state, so a new one replaces it.
            session?.Dispose();
            session = null;
        }

        session?.Dispose();
    }

    /// <summary>True for all errors but those about the values that were sent: too big (18), constraint (19), mismatch (20) and range (25).</summary>
    private static bool IsUnavailable(Exception fault) =>
        fault is SqliteException { SqliteErrorCode: not (18 or 19 or 20 or 25) } or IOException or UnauthorizedAccessException;
}
