using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Application.Journal;
using Approvals.Application.Lifecycle;
using Approvals.Host.Configuration;
using Approvals.Host.Operations;
using Approvals.Host.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;

namespace Approvals.Host.Tests.Operations;

public sealed class SchemaPreparationTests : IDisposable
{
    private readonly ManualTime time = new();
    private readonly DrainState drain = new();
    private readonly FakeLifetime lifetime = new();
    private readonly Readiness readiness;

    public SchemaPreparationTests() => readiness = new(new FakeReader(), drain);

    public void Dispose()
    {
        drain.Dispose();
        lifetime.Dispose();
    }

    [Fact]
    public async Task Schema_is_prepared_before_the_start_continues()
    {
        using var preparation = Preparation(new FakeSchema());
        await preparation.StartingAsync(CancellationToken.None);
        readiness.SchemaPrepared.ShouldBeTrue();
    }

    [Fact]
    public async Task Schema_preparation_is_retried_without_blocking_the_start_while_the_database_is_down()
    {
        var schema = new FakeSchema(new JournalUnavailableException("down"), new JournalUnavailableException("down"), new TimeoutException());
        using var preparation = Preparation(schema);
        await preparation.StartingAsync(CancellationToken.None);
        readiness.SchemaPrepared.ShouldBeFalse();
        await preparation.StartAsync(CancellationToken.None);
        await AdvanceUntilAsync(() => readiness.SchemaPrepared);
        schema.Calls.ShouldBe(4);
        lifetime.Stopped.ShouldBeFalse();
    }

    [Fact]
    public async Task Schema_preparation_is_retried_while_the_database_is_read_only()
    {
        var readOnly = new PostgresException("cannot execute CREATE TABLE in a read-only transaction", "ERROR", "ERROR", "25006");
        using var preparation = Preparation(new FakeSchema(readOnly, readOnly));
        await preparation.StartingAsync(CancellationToken.None);
        await preparation.StartAsync(CancellationToken.None);
        await AdvanceUntilAsync(() => readiness.SchemaPrepared);
        lifetime.Stopped.ShouldBeFalse();
    }

    [Fact]
    public async Task Unsafe_database_prevents_the_start()
    {
        using var preparation = Preparation(new FakeSchema(new InvalidOperationException("fsync is off")));
        var refused = await Should.ThrowAsync<StartRefusedException>(() => preparation.StartingAsync(CancellationToken.None));
        StartupErrors.LinesOf(refused).ShouldBe(["fsync is off"]);
    }

    [Fact]
    public async Task Unsafe_database_that_is_found_after_the_start_stops_the_process()
    {
        using var preparation = Preparation(new FakeSchema(new JournalUnavailableException("down"), new InvalidOperationException("fsync is off")));
        await preparation.StartingAsync(CancellationToken.None);
        await preparation.StartAsync(CancellationToken.None);
        await AdvanceUntilAsync(() => lifetime.Stopped);
        preparation.Refusal!.Message.ShouldBe("fsync is off");
    }

    private SchemaPreparation Preparation(ISchema schema) =>
        new(schema, new NoSettingsLog(), NoSettings, readiness, lifetime, time, NullLogger<SchemaPreparation>.Instance);

    private static LoggedSettings NoSettings => new(new Dictionary<string, JsonObject?>(StringComparer.Ordinal));

    private sealed class NoSettingsLog : ISettingsLog
    {
        public Task RecordAsync(IReadOnlyDictionary<string, JsonObject?> sections, AdminCall call, CancellationToken cancellationToken) =>
            Task.CompletedTask;

        public Task<int> VersionOfAsync(string name, string secret, CancellationToken cancellationToken) => Task.FromResult(1);
    }

    /// <summary>Advances the clock until the condition is true.</summary>
    private Task AdvanceUntilAsync(Func<bool> condition) => Eventually.Async(() =>
    {
        time.Advance(TimeSpan.FromSeconds(10));
        return condition();
    });
}
