using System.Collections.Concurrent;
using System.Data.Common;
using System.Diagnostics.CodeAnalysis;
using Approvals.Application.Journal;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Sqlite;

/// <summary>A SQLite file that only one process uses. One connection writes, the others read. Each has its own thread, because SQLite's calls block.</summary>
internal sealed class SqliteDatabase : SqlDatabase, IDisposable
{
    private readonly string path;
    private readonly TimeProvider time;
    private readonly SqliteWorkers reader;
    private readonly SqliteWorkers lists;
    private FileStream? fileLock;

    [SetsRequiredMembers]
    public SqliteDatabase(string connectionString, TimeProvider time)
        : base(SqlDialect.Sqlite)
    {
        var settings = connectionString.Contains('=', StringComparison.Ordinal)
            ? new SqliteConnectionStringBuilder(connectionString)
            : new SqliteConnectionStringBuilder { DataSource = connectionString };
        this.time = time;
        settings.DataSource = path = Path.GetFullPath(settings.DataSource);
        settings.Pooling = false;
        settings.Mode = SqliteOpenMode.ReadWriteCreate;
        Writer = new SqliteWorkers(settings.ConnectionString, "journal_mode=WAL; synchronous=FULL; foreign_keys=OFF", time, threadCount: 1);
        settings.Mode = SqliteOpenMode.ReadOnly;
        ReaderConnectionString = settings.ConnectionString;
        reader = new SqliteWorkers(settings.ConnectionString, "query_only=ON", time, threadCount: 2);
        lists = new SqliteWorkers(settings.ConnectionString, "query_only=ON", time, threadCount: 4);
        Requests = States = Deliveries = Background = new SqlitePool(reader, Writer);
        // With threads of its own, because a long list or report must not delay a vote, which may have to read the state of its approval.
        Lists = Reports = Unlimited = new SqlitePool(lists, Writer);
    }

    public string ReaderConnectionString { get; }

    public bool Exists => File.Exists(path);

    public SqliteWorkers Writer { get; }

    /// <summary>Locks the file for this process, and creates its directory. The lock ends with the process, however that ends.</summary>
    public override async Task ClaimAsync(CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        for (var startedAt = time.GetTimestamp(); fileLock is null;)
        {
            try
            {
                fileLock = new FileStream(path + ".lock", FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
            }
            catch (IOException taken)
            {
                // A program that another process starts holds the lock of that one for a moment, also after the process has ended.
                if (time.GetElapsedTime(startedAt) >= TimeSpan.FromSeconds(2))
                    throw new SchemaException($"{path} is in use by another process. SQLite supports only one server. To run multiple nodes, use PostgreSQL.", taken);
                await Task.Delay(TimeSpan.FromMilliseconds(50), time, cancellationToken);
            }
        }

        CreateFile(path);
    }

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
        Writer.Dispose();
        fileLock?.Dispose();
    }
}

internal sealed class SqlitePool(SqliteWorkers reader, SqliteWorkers writer) : ISqlPool
{
    public Task<T> ReadAsync<T>(Func<DbConnection, Task<T>> read, CancellationToken cancellationToken) =>
        reader.RunAsync(session => Completed(read(session.Connection)), cancellationToken);

    public Task<T> WriteAsync<T>(Func<DbConnection, Task<T>> write, CancellationToken cancellationToken) =>
        TransactionAsync(write, cancellationToken);

    public Task<T> TransactionAsync<T>(Func<DbConnection, Task<T>> work, CancellationToken cancellationToken) =>
        writer.RunAsync(session => session.Transaction(() => Completed(work(session.Connection))), cancellationToken);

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

    public SqliteWorkers(string connectionString, string pragmas, TimeProvider time, int threadCount)
    {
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
                return answer.TrySetResult(work(session()));
            }
            catch (Exception fault)
            {
                var isUnavailable = IsUnavailable(fault);
                answer.TrySetException(isUnavailable ? new JournalUnavailableException("SQLite is not responding: " + fault.Message, fault) : fault);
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
