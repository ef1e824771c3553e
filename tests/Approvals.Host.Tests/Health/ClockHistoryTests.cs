using Approvals.Application.Journal;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Health;

/// <summary>The database's clock stands still in these tests, except when they set it.</summary>
[Trait("Tier", "CI")]
public sealed class ClockHistoryTests : IAsyncLifetime
{
    private static readonly DateTimeOffset Noon = new(2030, 1, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private readonly string folder = Directory.CreateTempSubdirectory("approvals-clock-").FullName;
    private readonly SetClock clock = new();
    private DatabaseOptions options = null!;
    private ServiceProvider server = null!;

    public static TheoryData<string> Providers => LocalSite.Providers;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await server.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Theory]
    [MemberData(nameof(Providers))]
    public async Task Setback_is_found_after_further_writes_until_the_clock_catches_up(string provider)
    {
        await OpenAsync(provider);
        var decided = await CreateAsync(Noon);
        await AppendAsync(CommandSteps.Next(decided, Noon, Some.Approve(Some.Ann)));

        await SetAsync(Noon - Minute);
        (await FindInNewProcessAsync()).ShouldBe(new ClockSetback(Noon, Noon - Minute));
        await CreateAsync(Noon - Minute);
        (await FindInNewProcessAsync()).ShouldBe(new ClockSetback(Noon, Noon - Minute));

        await SetAsync(Noon);
        (await FindInNewProcessAsync()).ShouldBeNull();
    }

    [Theory]
    [MemberData(nameof(Providers))]
    public async Task Reordered_commits_a_small_correction_and_old_data_are_no_setback(string provider)
    {
        await OpenAsync(provider);
        await CreateAsync(Noon);
        await CreateAsync(Noon - Minute);
        (await FindAsync(server)).ShouldBeNull();

        await SetAsync(Noon.AddSeconds(-2));
        (await FindAsync(server)).ShouldBeNull();

        // This is also what a node sees in a restored backup.
        await SetAsync(Noon.AddYears(1));
        (await FindAsync(server)).ShouldBeNull();
    }

    [Theory]
    [MemberData(nameof(Providers))]
    public async Task Running_server_finds_a_setback_without_any_event_and_forgets_it_after_a_day(string provider)
    {
        await OpenAsync(provider);
        (await FindAsync(server)).ShouldBeNull();

        await SetAsync(Noon.AddYears(-1));
        (await FindAsync(server)).ShouldNotBeNull().Reached.ShouldBe(Noon);

        clock.Uptime = TimeSpan.FromDays(1);
        (await FindAsync(server)).ShouldBeNull();
    }

    [Theory]
    [MemberData(nameof(Providers))]
    public async Task Corrected_jump_of_a_year_is_reported_for_a_day(string provider)
    {
        await OpenAsync(provider);
        await SetAsync(Noon.AddYears(1));
        await CreateAsync(Noon.AddYears(1));
        await SetAsync(Noon);
        await CreateAsync(Noon);

        await SetAsync(Noon.AddHours(23));
        (await FindInNewProcessAsync()).ShouldNotBeNull();
        await SetAsync(Noon.AddHours(24));
        (await FindInNewProcessAsync()).ShouldBeNull();
    }

    private static Task<ClockSetback?> FindAsync(ServiceProvider storage) =>
        storage.GetRequiredService<IClockHistory>().FindSetbackAsync(default);

    private async Task<ClockSetback?> FindInNewProcessAsync()
    {
        await using var doctor = Compose();
        return await FindAsync(doctor);
    }

    private ServiceProvider Compose() =>
        new ServiceCollection().AddSingleton<TimeProvider>(clock).AddStorage(options).BuildServiceProvider();

    private async Task OpenAsync(string provider)
    {
        var database = provider == DatabaseOptions.Sqlite ? PreparedDatabase.OnSqlite(folder) : await PreparedDatabase.OnPostgresAsync();
        // With this search path, a function in the public schema replaces PostgreSQL's clock.
        if (provider == DatabaseOptions.Postgres)
            database += ";Search Path=public,pg_catalog";
        options = new DatabaseOptions { Provider = provider, ConnectionString = database, TimeLimits = TestTimeLimits.High };
        server = Compose();
        await SetAsync(Noon);
    }

    private async Task SetAsync(DateTimeOffset now)
    {
        clock.Now = now;
        if (options.Provider != DatabaseOptions.Postgres)
            return;
        await PostgresServer.ExecuteAsync(
            options.ConnectionString,
            $"CREATE OR REPLACE FUNCTION public.clock_timestamp() RETURNS timestamptz LANGUAGE sql AS $$SELECT timestamptz '{now:O}'$$");
    }

    private Task<Approval> CreateAsync(DateTimeOffset at) => AppendAsync(CommandSteps.Create(Guid.CreateVersion7(), at));

    private async Task<Approval> AppendAsync(JournalEntry entry)
    {
        (await server.GetRequiredService<IJournal>().AppendAsync(entry, default)).Accepted.ShouldBeTrue();
        return entry.After;
    }

    private sealed class SetClock : TimeProvider
    {
        public DateTimeOffset Now { get; set; }

        public TimeSpan Uptime { get; set; }

        public override DateTimeOffset GetUtcNow() => Now;

        public override long GetTimestamp() => base.GetTimestamp() + (long)(Uptime.TotalSeconds * TimestampFrequency);
    }
}
