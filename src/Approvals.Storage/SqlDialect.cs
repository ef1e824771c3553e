using System.Data;
using System.Text.Json;
using System.Text.Json.Serialization;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage;

/// <summary>The parts that have to differ between the databases in a statement that is written once.</summary>
internal sealed class SqlDialect
{
    private static readonly JsonSerializerOptions SnakeCase = new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    private static readonly JsonSerializerOptions SnakeCaseWithMilliseconds = new(SnakeCase) { Converters = { new MillisecondsConverter() } };

    private readonly bool isPostgres;

    static SqlDialect()
    {
        foreach (var type in new[] { typeof(Guid), typeof(DateTimeOffset), typeof(DateTime), typeof(TimeSpan), typeof(Guid[]), typeof(string[]), typeof(short[]) })
        {
            SqlMapper.RemoveTypeMap(type);
            SqlMapper.AddTypeHandler(type, new Handler());
        }
    }

    private SqlDialect(bool isPostgres) => this.isPostgres = isPostgres;

    public static SqlDialect Postgres { get; } = new(isPostgres: true);

    public static SqlDialect Sqlite { get; } = new(isPostgres: false);

    /// <summary>SQLite has no types for ids, times, durations and lists. There they are texts, milliseconds and JSON.</summary>
    public static object ForSqlite(object? value) => value switch
    {
        null => DBNull.Value,
        Guid id => id.ToString("D"),
        DateTimeOffset time => time.ToUnixTimeMilliseconds(),
        DateTime time => new DateTimeOffset(time).ToUnixTimeMilliseconds(),
        TimeSpan span => (long)span.TotalMilliseconds,
        Guid[] or string[] or short[] => JsonSerializer.Serialize(value),
        _ => value,
    };

    public T Either<T>(T postgres, T sqlite) => isPostgres ? postgres : sqlite;

    public string In(string list) => Either($"= ANY ({list})", $"IN (SELECT value FROM json_each({list}))");

    /// <summary>The condition that a value is in the result of a query. PostgreSQL gets an array, because for a join it would read all of a new table.</summary>
    public string InQuery(string query) => Either($"= ANY (ARRAY({query}))", $"IN ({query})");

    public string Contains(string list, string value) => Either($"{list} @> ARRAY[{value}]", $"{value} IN (SELECT value FROM json_each({list}))");

    /// <summary>The lowercase hexadecimal SHA-256 of a text that is not null.</summary>
    public string Sha256(string text) => Either($"encode(sha256(convert_to({text}, 'UTF8')), 'hex')", $"sha256({text})");

    /// <summary>The items of a list as a table: <c>item.value</c>.</summary>
    public string Items(string list) => Either($"unnest({list}) AS item (value)", $"json_each({list}) AS item");

    /// <summary>The objects of a <see cref="RowsParameter{T}"/> as a table.</summary>
    /// <param name="columns">With the types of PostgreSQL: <c>id uuid, changed_at timestamptz</c>.</param>
    public string Rows(string parameter, string name, string columns)
    {
        var typed = columns.Split(',').Select(column => column.Trim().Split(' ')).ToList();
        return Either(
            $"""
            (SELECT {string.Join(", ", typed.Select(column => $"CAST({column[0]} AS {column[1]}) AS {column[0]}"))}
             FROM unnest({string.Join(", ", typed.Select(column => $"{parameter}.{column[0]}"))}) AS cells ({string.Join(", ", typed.Select(column => column[0]))})) AS {name}
            """,
            $"(SELECT {string.Join(", ", typed.Select(column => $"value ->> '{column[0]}' AS {column[0]}"))} FROM json_each({parameter})) AS {name}");
    }

    /// <summary>Writes objects as a JSON array. A property <c>ChangedAt</c> becomes <c>changed_at</c>.</summary>
    public string Json<T>(IEnumerable<T> rows) => JsonSerializer.Serialize(rows, isPostgres ? SnakeCase : SnakeCaseWithMilliseconds);

    /// <summary>The condition that commits wait for a synchronous standby. What was read may still be on no standby, because a wait can be cancelled.</summary>
    public string HasStandby => Either("current_setting('synchronous_standby_names') <> ''", "false");

    /// <summary>A clause that locks rows. SQLite has none, because its transactions lock the whole database.</summary>
    public string Lock(string clause) => Either(clause, "");

    /// <summary>Deletes a few rows whose time is past. Every new row of such a table does this first, so that no separate cleanup is needed.</summary>
    public string DeleteSome(string table, string key, string time, string before) =>
        $"DELETE FROM {table} WHERE {key} IN (SELECT {key} FROM {table} WHERE {time} < {before} ORDER BY {time} LIMIT 10 {Lock("FOR UPDATE SKIP LOCKED")})";

    private sealed class MillisecondsConverter : JsonConverter<DateTimeOffset>
    {
        public override DateTimeOffset Read(ref Utf8JsonReader reader, Type type, JsonSerializerOptions options) => throw new NotSupportedException();

        public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) => writer.WriteNumberValue(value.ToUnixTimeMilliseconds());
    }

    private sealed class Handler : SqlMapper.ITypeHandler
    {
        /// <summary>Npgsql takes times in UTC only.</summary>
        public void SetValue(IDbDataParameter parameter, object? value) => parameter.Value = value switch
        {
            _ when parameter is SqliteParameter => ForSqlite(value),
            null => DBNull.Value,
            DateTimeOffset time => time.UtcDateTime,
            _ => value,
        };

        public object Parse(Type destinationType, object value) => value;
    }
}
