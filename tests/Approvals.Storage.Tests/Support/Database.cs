using System.Data.Common;
using System.Globalization;
using Approvals.Actors.Audit;
using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Support;

/// <summary>An SQLite or PostgreSQL database for a test, and the storage services that use it.</summary>
public abstract class Database : IAsyncDisposable
{
    private ServiceProvider? shared;

    /// <summary>The time limits of the services that are created from now on. Only tests of these limits lower them.</summary>
    public TimeLimits TimeLimits { get; set; } = TestTimeLimits.High;

    public abstract DatabaseOptions Options(int queueCapacity = 8192);

    public abstract Task<IReadOnlyList<IReadOnlyList<object?>>> QueryAsync(string sql);

    /// <summary>Keeps the rows, but in the schema that the migrations up to this one create.</summary>
    public async Task UseSchemaAsync(int version)
    {
        await using var connection = NewConnection();
        await EarlierSchema.ReplaceAsync(connection, version);
    }

    /// <summary>The text of every column of every table, one value per line.</summary>
    public async Task<string> AllValuesAsync()
    {
        var texts = new List<string>();
        foreach (var table in await QueryAsync(TablesSql))
        {
            foreach (var row in await QueryAsync($"SELECT * FROM {table[0]}"))
                texts.AddRange(row.Select(value => value is System.Collections.IEnumerable and not string ? string.Join(' ', ((System.Collections.IEnumerable)value).Cast<object?>()) : Convert.ToString(value, CultureInfo.InvariantCulture)!));
        }

        return string.Join('\n', texts);
    }

    protected abstract string TablesSql { get; }

    protected abstract DbConnection NewConnection();

    /// <summary>The SQL literal for an id.</summary>
    public virtual string Literal(Guid id) => $"'{id:D}'";

    public async Task<long> CountAsync(string table, Guid id) =>
        Convert.ToInt64((await QueryAsync($"SELECT count(*) FROM {table} WHERE approval_id = {Literal(id)}"))[0][0], CultureInfo.InvariantCulture);

    /// <summary>The storage services for a test that needs none of its own. They end with the database, so tests that use it one after the other share them.</summary>
    public async Task<ServiceProvider> ServicesAsync() => shared ??= await OpenAsync();

    /// <summary>Creates the storage services as the host does, and prepares the schema.</summary>
    public async Task<ServiceProvider> OpenAsync(TimeProvider? time = null, int queueCapacity = 8192)
    {
        var services = Compose(time, queueCapacity);
        await services.GetRequiredService<ISchema>().PrepareAsync(CancellationToken.None);
        return services;
    }

    public ServiceProvider Compose(TimeProvider? time = null, int queueCapacity = 8192) => new ServiceCollection()
        .AddSingleton(time ?? TimeProvider.System)
        .AddStorage(Options(queueCapacity))
        .AddJournalViewReader()
        .BuildServiceProvider();

    public abstract ValueTask DisposeAsync();

    /// <summary>Ends the services of <see cref="ServicesAsync"/>. The next call creates new ones.</summary>
    protected async Task EndServicesAsync()
    {
        if (shared is not null)
            await shared.DisposeAsync();
        shared = null;
    }

    protected static IReadOnlyList<IReadOnlyList<object?>> Rows(DbDataReader reader)
    {
        var rows = new List<IReadOnlyList<object?>>();
        while (reader.Read())
            rows.Add([.. Enumerable.Range(0, reader.FieldCount).Select(i => reader.IsDBNull(i) ? null : reader.GetValue(i))]);
        return rows;
    }
}
