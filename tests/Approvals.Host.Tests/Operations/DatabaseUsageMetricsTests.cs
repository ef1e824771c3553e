using System.Globalization;
using Approvals.Application.Cluster;
using Approvals.Host.Operations;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Approvals.Host.Tests.Operations;

[Collection(TelemetryCollection.Name)]
[Trait("Tier", "CI")]
public sealed class DatabaseUsageMetricsTests
{
    private const string Size = "approvals_database_size_bytes";
    private const string FreeDisk = "approvals_database_disk_free_bytes";

    [Fact]
    public async Task Sqlite_reports_its_size_and_the_free_disk_space()
    {
        await using var service = new Service("sqlite", null);

        var lines = await ScrapeMeasuredAsync(service);

        ValueOf(lines, Size + "{provider=\"sqlite\"}").ShouldBeGreaterThan(0);
        ValueOf(lines, FreeDisk).ShouldBeGreaterThan(0);
    }

    [Fact]
    public async Task Postgres_reports_only_its_size()
    {
        await using var service = new Service("postgres", await SharedPostgres.CreateDatabaseAsync());

        var lines = await ScrapeMeasuredAsync(service);

        ValueOf(lines, Size + "{provider=\"postgres\"}").ShouldBeGreaterThan(0);
        lines.Where(line => line.StartsWith(FreeDisk, StringComparison.Ordinal)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Scrape_does_not_measure_the_database()
    {
        var reader = new CountingReader();
        await using var service = new Service("sqlite", null)
        {
            ChangeServices = services => services.AddSingleton<IDatabaseUsageReader>(reader),
        };
        await ScrapeMeasuredAsync(service);
        await service.Services.GetServices<IHostedService>().OfType<ServiceGauges>().Single().StopAsync(CancellationToken.None);
        var reads = reader.Reads;

        var lines = await ScrapeAsync(service);

        ValueOf(lines, Size + "{provider=\"sqlite\"}").ShouldBe(4096);
        ValueOf(lines, FreeDisk).ShouldBe(512);
        reader.Reads.ShouldBe(reads);
    }

    private static async Task<string[]> ScrapeAsync(Service service) =>
        (await service.Client.GetStringAsync(new Uri("/metrics", UriKind.Relative))).Split('\n');

    /// <summary>Waits for the first measurement, which runs in the background.</summary>
    private static async Task<string[]> ScrapeMeasuredAsync(Service service)
    {
        await Eventually.Async(
            async () => Array.Exists(await ScrapeAsync(service), line => line.StartsWith(Size, StringComparison.Ordinal)),
            because: "the database was not measured");
        return await ScrapeAsync(service);
    }

    private static long ValueOf(string[] lines, string series)
    {
        var found = lines.Single(line => line.StartsWith(series, StringComparison.Ordinal));
        return long.Parse(found.Split(' ')[1], CultureInfo.InvariantCulture);
    }

    private sealed class CountingReader : IDatabaseUsageReader
    {
        private int reads;

        public int Reads => Volatile.Read(ref reads);

        public Task<DatabaseUsage> ReadAsync(CancellationToken cancellationToken)
        {
            Interlocked.Increment(ref reads);
            return Task.FromResult(new DatabaseUsage("sqlite", SizeBytes: 4096, FreeDiskBytes: 512));
        }
    }
}
