using Npgsql;

namespace Approvals.Storage.Postgres;

/// <summary>Opens the sessions for one kind of work.</summary>
/// <param name="hosts">The hosts among which the driver chooses; null if there is only one.</param>
internal sealed class PostgresSource(NpgsqlDataSource sessions, SessionSettings settings, NpgsqlMultiHostDataSource? hosts = null)
    : IAsyncDisposable
{
    public SessionSettings Settings => settings;

    /// <summary>The source to use instead while a pooler shares sessions. Null if this source never prepares statements.</summary>
    public (SessionSharing Sharing, Lazy<PostgresSource> Source)? Unprepared { get; init; }

    /// <summary>Creates a closed connection, for a library that opens connections itself.</summary>
    public NpgsqlConnection CreateConnection() => sessions.CreateConnection();

    public ValueTask<NpgsqlConnection> OpenConnectionAsync(CancellationToken cancellationToken = default)
    {
        if (Unprepared is { Sharing.IsDetected: true, Source: var unprepared })
            return unprepared.Value.OpenConnectionAsync(cancellationToken);
        return hosts is null ? sessions.OpenConnectionAsync(cancellationToken) : OpenAtAnyHostAsync(hosts, cancellationToken);
    }

    /// <summary>
    /// Has to be called when a session has ended. The idle ones have probably ended too. And of several hosts the driver takes one that ends a session for
    /// one that is down, which it would not ask again for 2 s.
    /// </summary>
    public void Renew()
    {
        sessions.Clear();
        hosts?.ClearDatabaseStates();
        if (Unprepared is { Source: { IsValueCreated: true } unprepared })
            unprepared.Value.Renew();
    }

    public async ValueTask DisposeAsync()
    {
        await (hosts ?? sessions).DisposeAsync();
        if (Unprepared is { Source: { IsValueCreated: true } unprepared })
            await unprepared.Value.DisposeAsync();
    }

    private async ValueTask<NpgsqlConnection> OpenAtAnyHostAsync(NpgsqlMultiHostDataSource candidates, CancellationToken cancellationToken)
    {
        try
        {
            return await sessions.OpenConnectionAsync(cancellationToken);
        }
        catch (NpgsqlException)
        {
            // No host is the primary. The driver would remember that for 2 s, and overlook a standby that is promoted in the meantime.
            candidates.ClearDatabaseStates();
            throw;
        }
    }
}
