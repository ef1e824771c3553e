using System.Data.Common;
using System.Globalization;
using Npgsql;

namespace Approvals.Storage.Postgres;

/// <summary>The PostgreSQL settings for one kind of session. They are applied once, when the physical connection opens.</summary>
/// <remarks>They are sent as <c>SET</c> statements, because PgBouncer either rejects or ignores startup options.</remarks>
internal sealed class SessionSettings
{
    private const string StatementTimeout = "statement_timeout";

    /// <summary>A very short default statement timeout can cancel the statement that replaces it.</summary>
    private const int MaxAttempts = 5;

    // PostgreSQL reports the keepalive settings as 0 on a Unix socket.
    private const string CurrentSql = """
        SELECT name, setting FROM pg_settings
        WHERE name = ANY (@names) AND (inet_server_addr() IS NOT NULL OR NOT starts_with(name, 'tcp_'))
        """;

    private readonly Dictionary<string, string> values;

    private SessionSettings(Dictionary<string, string> values) => this.values = values;

    public static SessionSettings None { get; } = new(new(StringComparer.Ordinal));

    public IReadOnlyCollection<string> Names => values.Keys;

    /// <param name="value">The value as <c>pg_settings</c> shows it.</param>
    public SessionSettings With(string name, string value) => new(new(values, StringComparer.Ordinal) { [name] = value });

    /// <param name="value">A number in the setting's base unit, which is milliseconds for timeouts.</param>
    public SessionSettings With(string name, int value) => With(name, value.ToString(CultureInfo.InvariantCulture));

    public void Apply(NpgsqlConnection connection)
    {
        using var command = CommandFor(connection);
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                command.ExecuteNonQuery();
                return;
            }
            catch (PostgresException fault) when (CanRetry(fault, attempt))
            {
                // PostgreSQL has rolled back all of the statements.
            }
        }
    }

    public async Task ApplyAsync(NpgsqlConnection connection)
    {
        await using var command = CommandFor(connection);
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await command.ExecuteNonQueryAsync();
                return;
            }
            catch (PostgresException fault) when (CanRetry(fault, attempt))
            {
                // PostgreSQL has rolled back all of the statements.
            }
        }
    }

    /// <summary>The names of the settings that have a different value in this session.</summary>
    public async Task<IReadOnlyList<string>> FindDroppedAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        var current = await connection.QueryAsync(
            CurrentSql, new { names = Names.ToArray() }, row => (Name: row.GetString(0), Value: row.GetString(1)), cancellationToken);
        return [.. current.Where(setting => values[setting.Name] != setting.Value).Select(setting => setting.Name)];
    }

    private static bool CanRetry(PostgresException fault, int attempt) =>
        attempt < MaxAttempts && fault.SqlState == PostgresErrorCodes.QueryCanceled;

    private NpgsqlCommand CommandFor(NpgsqlConnection connection)
    {
        // The statement timeout comes first, so that the default does not apply to the other statements.
        var statements = values.OrderBy(setting => setting.Key != StatementTimeout)
            .Select(setting => $"SET {setting.Key} = '{setting.Value}';");
#pragma warning disable CA2100 // The names and values are constants of the server.
        return new NpgsqlCommand(string.Concat(statements), connection) { CommandTimeout = connection.ConnectionTimeout };
#pragma warning restore CA2100
    }
}
