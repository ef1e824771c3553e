using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Http.Headers;
using System.Threading.Channels;
using Approvals.Application.Deliveries;
using Approvals.Domain.Notifications;
using Approvals.Host.Tests.Operations;
using Approvals.Host.Tests.Support;
using Approvals.Testing;
using Npgsql;
using Xunit.Abstractions;

namespace Approvals.Host.Tests.EndToEnd;

/// <summary>
/// Counts the work for one create, two votes and a wait on PostgreSQL, including their notifications. Each budget is 10% above the measured value, so a
/// feature that adds cost to every command has to save it elsewhere.
/// </summary>
/// <remarks>
/// The tests run alone, because allocations and statements are counted for the whole process. Periodic background work falls into some of the
/// runs and can only add to a count, so the tests judge the lower quartile. Nothing is batched here, so the figures are higher than under load.
/// </remarks>
[Collection(TelemetryCollection.Name)]
public sealed class CostBudgetTests(ITestOutputHelper output) : IAsyncLifetime
{
    private const long AllocatedBytesBudget = 545_000;
    private const long SqlCommandBudget = 22;
    private const long WrittenRowBudget = 33;

    private const int WarmUpRuns = 10, Runs = 41;

    private const string Create = """
        {"title":"Approve production deployment","description":"Review build artifacts","context":{"environment":"production","build":4711,"costUsd":12.5},
         "workflowId":"production-deployment","approvers":["user:ann","user:bob"],"requireMinApprovers":2,"timeoutMs":3600000,"timeoutAction":"reject"}
        """;

    private static readonly MediaTypeHeaderValue Json = new("application/json");

    private static readonly User Requester = User.Of("rita", ["requester"]), Ann = User.Approver("ann"), Bob = User.Approver("bob");

    private readonly Channel<bool> notified = Channel.CreateUnbounded<bool>();
    private Service service = null!;
    private string connectionString = null!;

    public async Task InitializeAsync()
    {
        connectionString = await PreparedDatabase.OnPostgresAsync();
        service = new Service("postgres", connectionString, ("RateLimits:PermitsPerMinute", "1000000"), ("Channels:Delivery:PollInterval", "1m"))
        {
            ChangeServices = services => services.Decorate<IOutbox>(outbox => new ObservedOutbox(outbox, notified.Writer)),
        };
        for (var run = 0; run < WarmUpRuns; run++)
            await DecideOneAsync();
    }

    public async Task DisposeAsync() => await service.DisposeAsync();

    [Fact]
    public async Task Allocated_bytes_stay_within_the_budget() =>
        Judge("bytes allocated", await GrowthPerRunAsync(() => Task.FromResult(GC.GetTotalAllocatedBytes(precise: true))), AllocatedBytesBudget);

    [Fact]
    public async Task Written_rows_stay_within_the_budget()
    {
        await using var database = NpgsqlDataSource.Create(connectionString);
        await using var countEveryRow = database.CreateCommand(
            """
            CREATE SEQUENCE written_rows;
            SELECT nextval('written_rows');
            CREATE FUNCTION count_row() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM nextval(''written_rows''); RETURN NULL; END';
            DO $$ DECLARE name text; BEGIN
              FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = current_schema() LOOP
                EXECUTE format('CREATE TRIGGER count_row AFTER INSERT OR UPDATE OR DELETE ON %I FOR EACH ROW EXECUTE FUNCTION count_row()', name);
              END LOOP;
            END $$
            """);
        await countEveryRow.ExecuteNonQueryAsync();
        await using var written = database.CreateCommand("SELECT last_value FROM written_rows");

        Judge("rows written", await GrowthPerRunAsync(async () => (long)(await written.ExecuteScalarAsync())!), WrittenRowBudget);
    }

    [Fact]
    public async Task Sql_commands_stay_within_the_budget()
    {
        var (sent, run) = (new ConcurrentQueue<(string Sql, int Run)>(), 0);
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "Npgsql",
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = command => sent.Enqueue((command.GetTagItem("db.query.text") as string ?? command.DisplayName, Volatile.Read(ref run))),
        };
        ActivitySource.AddActivityListener(listener);
        for (; run < Runs; run++)
            await DecideOneAsync();

        var usual = sent.GroupBy(command => command.Sql, command => command.Run)
            .Select(runs => (Sql: runs.Key, Count: LowerQuartile(Enumerable.Range(0, Runs).Select(number => runs.LongCount(each => each == number)))))
            .Where(command => command.Count > 0).ToList();
        usual.ForEach(command => output.WriteLine($"{command.Count} x {command.Sql.ReplaceLineEndings(" ")[..Math.Min(command.Sql.Length, 120)]}"));
        Judge("SQL commands", usual.Sum(command => command.Count), SqlCommandBudget);
    }

    private static long LowerQuartile(IEnumerable<long> counts) => counts.Order().ElementAt(Runs / 4);

    private void Judge(string name, long measured, long budget)
    {
        output.WriteLine($"{measured:N0} {name}; the budget is {budget:N0}");
        measured.ShouldBeLessThanOrEqualTo(budget, $"too many {name}");
        measured.ShouldBeGreaterThan(budget / 2, $"the number of {name} is far below the budget; check the count, and then lower the budget");
    }

    private async Task<long> GrowthPerRunAsync(Func<Task<long>> counter)
    {
        var counts = new List<long>();
        for (var run = 0; run < Runs; run++)
        {
            var before = await counter();
            await DecideOneAsync();
            counts.Add(await counter() - before);
        }

        output.WriteLine(string.Join(", ", counts.Order()));
        return LowerQuartile(counts);
    }

    /// <summary>Each command waits for the notifications of the previous one, so that every run does the same work.</summary>
    private async Task DecideOneAsync()
    {
        var approval = await SendAsync(Requester, "/api/approvals", Create, 201);
        await notified.Reader.ReadAsync().AsTask().WaitAsync(Eventually.DefaultDeadline);
        var waiting = SendAsync(Requester, $"{approval}/decision?wait=60", body: null, 200);
        foreach (var approver in new[] { Ann, Bob })
        {
            await SendAsync(approver, $"{approval}/approve", "{}", 200);
            await notified.Reader.ReadAsync().AsTask().WaitAsync(Eventually.DefaultDeadline);
        }

        await waiting;
    }

    /// <returns>The Location header.</returns>
    private async Task<Uri?> SendAsync(User user, string path, string? body, int expectedStatus)
    {
        using var request = new HttpRequestMessage(body is null ? HttpMethod.Get : HttpMethod.Post, path) { Content = body is null ? null : new StringContent(body, Json) };
        request.Headers.TryAddWithoutValidation("Authorization", "Bearer " + user.Token);
        using var response = await service.Client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        await response.Content.CopyToAsync(Stream.Null);
        ((int)response.StatusCode).ShouldBe(expectedStatus);
        return response.Headers.Location;
    }

    private sealed class ObservedOutbox(IOutbox outbox, ChannelWriter<bool> written) : IOutbox
    {
        public Task<IReadOnlyList<OutboxMessage>> ReadAsync(WorkQuery which, Func<IEnumerable<string>, IEnumerable<string>> peopleOf, CancellationToken cancellationToken) =>
            outbox.ReadAsync(which, peopleOf, cancellationToken);

        public async Task<IReadOnlySet<Guid>> WriteAsync(IReadOnlyList<DeliveryPlan> plans, CancellationToken cancellationToken)
        {
            var approvals = await outbox.WriteAsync(plans, cancellationToken);
            written.TryWrite(true);
            return approvals;
        }
    }
}
