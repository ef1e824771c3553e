using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Application.Restores;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;

namespace Approvals.Host.Tests.Operations;

[Collection(TelemetryCollection.Name)]
[Trait("Tier", "CI")]
public sealed partial class MetricsTests(MetricsTests.Node node) : IClassFixture<MetricsTests.Node>
{
    private static readonly User Ci = User.Of("ci", ["requester"]);
    private static readonly User Ann = User.Approver("ann");

    private readonly Service service = node.Service;

    [Fact]
    public async Task Metrics_are_Prometheus_text_without_credentials_and_without_ids()
    {
        var asked = await service.CreateAsync(Ci, new { title = "Measured", approvers = new[] { "user:ann" } });
        using var response = await service.Client.GetAsync(new Uri("/metrics", UriKind.Relative));
        response.Content.Headers.ContentType!.ToString().ShouldStartWith("text/plain; version=0.0.4");
        var text = await response.Content.ReadAsStringAsync();
        text.ShouldNotContain(asked.Id);
        var lines = text.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        lines.Where(line => !MetricLine().IsMatch(line)).ShouldBeEmpty();
        foreach (var comment in new[] { "# HELP ", "# TYPE " })
        {
            var named = lines.Where(line => line.StartsWith(comment, StringComparison.Ordinal)).Select(line => line.Split(' ')[2]).ToList();
            named.ShouldBeUnique();
            named.ShouldBe(Series.Read(text).Select(series => series.Family).Distinct(), ignoreOrder: true);
        }

        (await service.PostAsync(Ci, "/metrics")).Status.ShouldBe(405);
    }

    [Fact]
    public async Task Metrics_in_the_documentation_are_those_that_the_service_exports()
    {
        var documented = DocumentedMetric.Read();
        var published = Instruments();
        documented.Select(metric => metric.ToString()).ShouldBe(published, ignoreOrder: true);
        foreach (var series in Series.Read(await service.Client.GetStringAsync(new Uri("/metrics", UriKind.Relative))))
        {
            var metric = documented.Single(metric => metric.Name == series.Family);
            series.Type.ShouldBe(metric.Type, series.Family);
            series.Labels.Except(["le"]).ShouldBeSubsetOf(metric.Labels, series.Family);
        }
    }

    [Fact]
    public async Task Metrics_count_commands_decisions_and_requests_by_outcome()
    {
        var before = await ReadAsync();
        var asked = await service.CreateAsync(Ci, new { title = "Decided", approvers = new[] { "user:ann" } });
        (await asked.Approve(User.Approver("stranger"))).Expect(404);
        (await asked.Approve(Ann)).Expect(200);
        (await asked.Approve(Ann)).Expect(200);
        string[] refusedVote = ["http_route=\"/api/approvals/{id}/approve\"", "http_response_status_code=\"404\""];
        // Because the server counts a request after it has answered it, we wait for that.
        await UntilMoreAsync(before, "http_server_request_duration_seconds_count", refusedVote);
        var after = await ReadAsync();
        double More(string name, params string[] labels) => Sum(after, name, labels) - Sum(before, name, labels);
        More("approvals_commands_total", "command=\"create\"", "outcome=\"changed\"").ShouldBe(1);
        More("approvals_commands_total", "command=\"cast_vote\"", "outcome=\"refused\"").ShouldBe(1);
        More("approvals_commands_total", "command=\"cast_vote\"", "outcome=\"changed\"").ShouldBe(1);
        More("approvals_commands_total", "command=\"cast_vote\"", "outcome=\"unchanged\"").ShouldBe(1);
        More("approvals_decisions_total", "outcome=\"approved\"", "cause=\"votes\"").ShouldBe(1);
        More("approvals_decisions_wait_seconds_count").ShouldBe(1);
        More("approvals_commits_total").ShouldBeGreaterThanOrEqualTo(2);
        More("approvals_commits_batch_size_sum").ShouldBeGreaterThanOrEqualTo(2);
        More("http_server_request_duration_seconds_count", refusedVote).ShouldBe(1);
    }

    [Fact]
    public async Task Metrics_show_a_timeout_with_its_lateness()
    {
        var before = await ReadAsync();
        var asked = await service.CreateAsync(Ci, new { title = "Late", approvers = new[] { "user:ann" }, timeoutMs = 1_000 });
        (await asked.Decided(Ci)).Cause.ShouldBe("timeout");
        // Because a waiter may read the decision in the database before the entity has counted it, we wait for what it counts last.
        await UntilMoreAsync(before, "approvals_decisions_wait_seconds_count");
        var after = await ReadAsync();
        (Sum(after, "approvals_decisions_total", "cause=\"timeout\"") - Sum(before, "approvals_decisions_total", "cause=\"timeout\"")).ShouldBe(1);
        (Sum(after, "approvals_timers_lateness_seconds_count") - Sum(before, "approvals_timers_lateness_seconds_count")).ShouldBe(1);
    }

    [Fact]
    public async Task Metrics_name_the_version_that_the_node_reports()
    {
        // The node writes its row in the background, after the server has started.
        await Eventually.Async(async () => (await ReadNodesAsync()).GetArrayLength() > 0, because: "the node is not registered");
        var version = (await ReadNodesAsync())[0].GetProperty("version").GetString();

        Sum(await ReadAsync(), "approvals_build_info", $"version=\"{version}\"").ShouldBe(1);

        async Task<JsonElement> ReadNodesAsync() =>
            (await service.GetAsync(User.Of("audrey", ["auditor"]), "/api/cluster")).Expect(200).Json.GetProperty("nodes");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Pool_metrics_show_calls_that_wait_behind_a_lock(bool hasSeveralHosts)
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var standby = TcpLink.ToDatabase(database);
        standby.Refuses = true;
        var settings = new NpgsqlConnectionStringBuilder(database);
        if (hasSeveralHosts)
            settings.Host = $"127.0.0.1:{settings.Port},127.0.0.1:{standby.Port}";
        await using var storage = StorageOn(settings.ConnectionString, TestTimeLimits.High);
        Task calls;

        await using (await LockRestoresAsync(database))
        {
            calls = ReadRestoresAsync(storage, count: 11);
            await Eventually.Async(async () => await PoolAsync("waiting") == 3 && await PoolAsync("used") == 8);
            (await PoolAsync("limit")).ShouldBe(8);
        }

        await calls;
        await Eventually.Async(async () => await PoolAsync("waiting") == 0 && await PoolAsync("used") == 0);
    }

    [Fact]
    public async Task Pool_metrics_count_timeouts_and_contain_no_connection_string()
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var storage = StorageOn(database, TimeLimits.Standard);
        await using var unnamedPool = NpgsqlDataSource.Create(database);
        await using var unnamed = await unnamedPool.OpenConnectionAsync();
        await using var held = await LockRestoresAsync(database);
        var before = await PoolAsync("timeouts_total");

        // Each call keeps its connection until its lock timeout, so the pool cannot serve all of them in time.
        await Should.ThrowAsync<JournalException>(ReadRestoresAsync(storage, count: 40));

        (await PoolAsync("timeouts_total")).ShouldBeGreaterThan(before);
        var text = string.Join('\n', await ReadAsync());
        text.ShouldNotContain("Host=");
        text.ShouldNotContain(new NpgsqlConnectionStringBuilder(database).Database!);
    }

    /// <summary>Npgsql's meter belongs to the process, so the server also exports the pools of this storage.</summary>
    private static ServiceProvider StorageOn(string connectionString, TimeLimits limits) => new ServiceCollection()
        .AddStorage(new DatabaseOptions { Provider = DatabaseOptions.Postgres, ConnectionString = connectionString, TimeLimits = limits })
        .BuildServiceProvider();

    private static Task<DateTimeOffset?[]> ReadRestoresAsync(ServiceProvider storage, int count) =>
        Task.WhenAll(Enumerable.Range(0, count).Select(_ => storage.GetRequiredService<IRestores>().FindUnreviewedAsync(default)));

    private static async Task<NpgsqlConnection> LockRestoresAsync(string database)
    {
        var connection = new NpgsqlConnection(database + ";Pooling=false");
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand("BEGIN; LOCK TABLE incomplete_restores", connection);
        await command.ExecuteNonQueryAsync();
        return connection;
    }

    private async Task<double> PoolAsync(string metric) => Sum(await ReadAsync(), "approvals_database_pool_" + metric, "pool=\"requests\"");

    private async Task<string[]> ReadAsync() => (await service.Client.GetStringAsync(new Uri("/metrics", UriKind.Relative))).Split('\n');

    private Task UntilMoreAsync(string[] before, string name, params string[] labels) =>
        Eventually.Async(async () => Sum(await ReadAsync(), name, labels) > Sum(before, name, labels), because: $"{name} has not grown");

    private static double Sum(string[] lines, string name, params string[] labels) => lines
        .Where(line => (line.StartsWith(name + "{", StringComparison.Ordinal) || line.StartsWith(name + " ", StringComparison.Ordinal)) && labels.All(label => line.Contains(label, StringComparison.Ordinal)))
        .Sum(line => double.Parse(line.Split(' ')[^1], CultureInfo.InvariantCulture));

    /// <summary>On PostgreSQL, because only there are the metrics of the cluster and of the connection to the database.</summary>
    public sealed class Node : IAsyncLifetime
    {
        public Service Service { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            Service = new Service("postgres", await SharedPostgres.CreateDatabaseAsync());
            _ = Service.Client;
        }

        public async Task DisposeAsync() => await Service.DisposeAsync();
    }

    /// <summary>All instruments of the meters that are exported, as they are documented. Some have no value yet, so the export does not show them.</summary>
    private static IEnumerable<string> Instruments()
    {
        var found = new ConcurrentDictionary<string, byte>(StringComparer.Ordinal);
        using var listener = new MeterListener
        {
            InstrumentPublished = (instrument, _) =>
            {
                if (instrument.Meter.Name is "System.Runtime" or "Microsoft.AspNetCore.Hosting" || instrument.Meter.Name.StartsWith("Approvals.", StringComparison.Ordinal))
                    found[DocumentedMetric.Of(instrument).ToString()] = 0;
            },
        };
        listener.Start();
        return found.Keys;
    }

    [GeneratedRegex("""^(# HELP [a-z_]+ \S.*|# TYPE [a-z_]+ (counter|gauge|histogram)|[a-z_]+(\{([a-z_]+="([^"\\]|\\.)*",?)*\})? (-?[0-9.]+([eE][+-]?[0-9]+)?|NaN|\+Inf|-Inf))$""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex MetricLine();

    /// <summary>One line of the export.</summary>
    private sealed record Series(string Family, string Type, IReadOnlyList<string> Labels)
    {
        public static List<Series> Read(string text)
        {
            var all = new List<Series>();
            var (family, type) = ("", "");
            foreach (var line in text.Split('\n', StringSplitOptions.RemoveEmptyEntries))
            {
                if (line.StartsWith("# TYPE ", StringComparison.Ordinal))
                    (family, type) = (line.Split(' ')[2], line.Split(' ')[3]);
                else if (!line.StartsWith('#'))
                    all.Add(new Series(family, type, [.. Label().Matches(line).Select(match => match.Groups["name"].Value)]));
            }

            return all;
        }
    }

    [GeneratedRegex("""[{,](?<name>[a-z_]+)=["]""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Label();
}
