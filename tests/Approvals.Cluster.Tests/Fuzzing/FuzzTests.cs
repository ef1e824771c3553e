using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Fuzzing;

/// <summary>
/// Sends mutated requests to a real host over real sockets. No response is 5xx, the host keeps running, and the stored data stays consistent.
/// </summary>
[Trait("Tier", "Release")]
public sealed class FuzzTests(ITestOutputHelper output)
{
    private const int Workers = 64;
    private static readonly Person Everybody = Person.Of("root@example.com", "requester", "approver", "auditor", "operator");
    private static readonly Person Ann = Person.Of("ann@example.com", "approver");
    private static readonly Person Ci = Person.Of("ci@example.com", "requester");

    private readonly Stopwatch clock = new();
    private readonly ConcurrentDictionary<int, int> statuses = new();
    private readonly ConcurrentQueue<string> breaches = new();

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Mutated_requests_never_cause_5xx_and_the_database_stays_consistent(string provider)
    {
        var rounds = Rounds.Of(600);
        var seed = Rounds.Seed();
        output.WriteLine($"{provider}: seed {seed}, {rounds} requests");
        await using var site = await NodesOnDatabase.OnAsync(provider);
        var node = await site.StartNodeAsync(
            ("Serilog__MinimumLevel__Default", "Error"), ("Serilog__MinimumLevel__Override__Microsoft", "Error"), ("Serilog__MinimumLevel__Override__Microsoft.Hosting.Lifetime", "Error"),
            ("RateLimits__PermitsPerMinute", "10000000"),
            // Logs the reason of each 503.
            ("Serilog__MinimumLevel__Override__Approvals.Host.Api.Errors.ProblemMiddleware", "Warning"));
        await Eventually.Async(() => node.Output.Contains("setup link", StringComparison.Ordinal));
        var startup = node.Output.Trim();
        startup.ShouldNotContain("\n", customMessage: "the start prints only the setup link");
        var known = new ExistingIds();
        await PrepareAsync(node, known);
        var routes = Route.Read((await Everybody.GetAsync(node.Client, "/openapi/v1.json")).Body!.Value);
        routes.Count.ShouldBeGreaterThan(25);
        var fuzzer = new Fuzzer(routes, [Everybody.Token, Everybody.Token, Ann.Token, Ci.Token, Ann.Token, Ci.Token, "ak_not-a-key-of-anybody"], known);

        var next = -1;
        clock.Start();
        await Task.WhenAll(Enumerable.Range(0, Workers).Select(_ => Task.Run(async () =>
        {
            using var connection = new RawHttp(node.Port);
            while (Interlocked.Increment(ref next) is var number && number < rounds && breaches.Count < 20)
                await TryAsync(connection, fuzzer, known, seed, number);
        })));

        output.WriteLine($"{clock.Elapsed.TotalSeconds:0} s");
        output.WriteLine(string.Join(", ", statuses.OrderBy(pair => pair.Key).Select(pair => $"{pair.Key}: {pair.Value}")));
        if (!breaches.IsEmpty)
            output.WriteLine(node.Output);
        breaches.ShouldBeEmpty();
        node.IsRunning.ShouldBeTrue();
        node.Output[startup.Length..].Split('\n', StringSplitOptions.RemoveEmptyEntries).Where(line => !line.Contains("\"Level\":\"Warning\"", StringComparison.Ordinal))
            .ShouldBeEmpty("an error was logged");
        statuses.GetValueOrDefault(400).ShouldBeGreaterThan(rounds / 20);
        statuses.Where(pair => pair.Key is >= 200 and < 300).Sum(pair => pair.Value).ShouldBeGreaterThan(rounds / 20, "requests that all bounce off the first check prove little");
        var trails = await AuditTrails.OfEverythingAsync(node.Client);
        output.WriteLine($"{trails.Count} approvals, {trails.Events} events");
        trails.Breaches.ShouldBeEmpty();
    }

    private async Task TryAsync(RawHttp connection, Fuzzer fuzzer, ExistingIds known, int seed, int number)
    {
        var (bytes, mayWait) = fuzzer.Make(seed, number);
        try
        {
            var answer = await connection.SendAsync(bytes, mayWait);
            // A service that is short of processor time asks for the same request again. A request that causes such an answer gets it every time.
            for (var attempt = 0; attempt < 5 && answer.Status == 503 && answer.Head.Contains("\r\nRetry-After: ", StringComparison.OrdinalIgnoreCase); attempt++)
                answer = await connection.SendAsync(bytes, mayWait);
            statuses.AddOrUpdate(answer.Status, 1, (_, count) => count + 1);
            // A gate may return 5xx, because its caller chooses the status codes.
            if (answer.Status >= 500 && !answer.Head.Contains("\r\nApproval-Status:", StringComparison.OrdinalIgnoreCase))
                breaches.Enqueue($"{clock.Elapsed:c}, request {number}:\n{Encoding.Latin1.GetString(bytes)}\n{answer.Head}\n{answer.Error}");
            const string Location = "\r\nLocation: /api/approvals/";
            if (answer.Status == 201 && answer.Head.IndexOf(Location, StringComparison.OrdinalIgnoreCase) is >= 0 and var at)
                known.AddId(answer.Head.Substring(at + Location.Length, 36));
        }
        catch (TimeoutException late)
        {
            breaches.Enqueue($"request {number}: {late.Message}\n{Encoding.Latin1.GetString(bytes)}");
        }
    }

    /// <summary>Creates pending and decided approvals, and collects cursors of lists.</summary>
    private static async Task PrepareAsync(HostProcess node, ExistingIds known)
    {
        for (var i = 0; i < 40; i++)
        {
            var created = await Ci.PostAsync(node.Client, "/api/approvals", new
            {
                title = "Approve production " + i,
                approvers = new[] { "user:ann@example.com", "user:root@example.com" },
                requireMinApprovers = 1 + (i % 2),
                tags = new { team = "payments" },
            });
            created.Status.ShouldBe(201);
            known.AddId(created.Text("id"));
            if (i % 4 == 0)
                (await Ann.PostAsync(node.Client, $"/api/approvals/{created.Text("id")}/approve")).Status.ShouldBe(200);
        }

        foreach (var (path, query) in new[]
        {
            ("/api/approvals/pending", ""), ("/api/approvals/pending", "&sort=created"), ("/api/approvals/pending", "&sort=priority"), ("/api/approvals/pending", "&mine=true"),
            ("/api/approvals/pending", "&q=production"), ("/api/approvals/history", ""), ("/api/approvals/history", "&status=approved"),
        })
        {
            var page = await Everybody.GetAsync(node.Client, $"{path}?limit=3{query}");
            page.Status.ShouldBe(200);
            if (page.Body!.Value.GetProperty("nextCursor").GetString() is { } cursor)
                known.AddPage(new ExistingIds.Page(path, $"?limit=3{query}&cursor=", cursor));
        }
    }
}
