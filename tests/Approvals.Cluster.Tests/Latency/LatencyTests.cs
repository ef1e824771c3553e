using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.WebSockets;
using System.Text.Json;
using Approvals.Cluster.Tests.Nemeses;
using Approvals.Cluster.Tests.Regions;
using Approvals.Cluster.Tests.Support;
using Approvals.Http.Addresses;
using Approvals.Testing;
using Approvals.Web.Guide;
using Npgsql;
using Xunit.Abstractions;
using static Approvals.Cluster.Tests.Support.Deployments;

namespace Approvals.Cluster.Tests.Latency;

/// <summary>
/// The behaviors that have a latency target. Each test asserts the outcome many times, and prints the durations for
/// <c>bench/latency.py</c>.
/// </summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class LatencyTests(MeasuredCluster shared, ITestOutputHelper output) : IClassFixture<MeasuredCluster>, IAsyncLifetime
{
    private const int Samples = 100;
    private const string Inbox = "/api/approvals/pending";

    private static readonly Person Operator = Person.Of("olga@example.com", "operator");
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly TestCluster cluster = shared.Cluster;
    private readonly HttpClient one = shared.Cluster.Nodes[0].Host.Client;
    private readonly HttpClient two = shared.Cluster.Nodes[1].Host.Client;

    public Task InitializeAsync() => shared.MendAsync();

    /// <summary>A failure often shows only a refused connection, so the output says why nodes have exited.</summary>
    public Task DisposeAsync()
    {
        foreach (var node in cluster.Nodes)
        {
            foreach (var reason in node.Host.Endings.Append(node.Host.Crash).OfType<string>())
                output.WriteLine($"Node {node.Number} has exited during this test or an earlier one: {reason}");
        }

        return Task.CompletedTask;
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Requests_succeed_after_a_node_is_killed(bool isCoordinator)
    {
        var (requests, gap) = await shared.KillUnderLoadAsync(isCoordinator);
        requests.Print($"request after a kill (coordinator: {isCoordinator})", output.WriteLine);
        Print($"gap between successful requests (coordinator: {isCoordinator})", [gap]);
    }

    [Fact]
    public async Task Votes_succeed_after_a_silent_partition()
    {
        await using var partitioned = await TestCluster.StartAsync(3, namespaces: true);
        var took = new List<TimeSpan>();
        foreach (var cutOff in partitioned.Nodes)
        {
            var votes = await SilentPartition.VoteAcrossAsync(partitioned, cutOff);
            output.WriteLine($"node {cutOff.Number} cut off: {new Latencies(votes)}");
            took.AddRange(votes);
        }

        Print("vote across a partition", took);
    }

    [Fact]
    public async Task Deadlines_of_a_killed_node_fire()
    {
        var victim = await new ClusterWatch(cluster).CoordinatorAsync();
        var created = await CreateManyAsync(victim.Host.Client, Samples, timeoutMs: 1500);
        await victim.Host.KillAsync();
        Print("deadline of a killed node", await StoredDeadlines.LatenessAsync(cluster.Database, created));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(300, -300)]
    [InlineData(-300, 300)]
    public async Task Deadlines_fire_whatever_the_clock_of_the_node_says(int offsetAtCreation, int offsetAfterward)
    {
        var node = await new ClusterWatch(cluster).CoordinatorAsync();
        try
        {
            node.StepClock(offsetAtCreation);
            var created = await CreateManyAsync(node.Host.Client, Samples, timeoutMs: 1500);
            node.StepClock(offsetAfterward);
            Print($"deadline (clock offset {offsetAtCreation} s, then {offsetAfterward} s)", await StoredDeadlines.LatenessAsync(cluster.Database, created));
        }
        finally
        {
            node.StepClock(0);
        }
    }

    [Fact]
    public async Task Locked_row_does_not_block_other_approvals()
    {
        var created = await CreateManyAsync(one, 300);
        var locked = created[150];
        await using var blocker = new NpgsqlConnection(cluster.Database + ";Pooling=false");
        await blocker.OpenAsync();
        await using var transaction = await blocker.BeginTransactionAsync();
        await using var hold = new NpgsqlCommand("SELECT FROM approval_requests WHERE id = $1 FOR UPDATE", blocker, transaction);
        hold.Parameters.Add(new() { Value = Guid.Parse(locked.Text("id")) });
        await hold.ExecuteNonQueryAsync();
        var rounds = new List<TimeSpan[]>();
        for (var round = 0; round < 3; round++)
        {
            rounds.Add(await Task.WhenAll(created.Select(approval => TimeAsync(async () =>
                (await Ann.PostAsync(one, PathOf(approval) + "/comments", new { text = "Checked." })).Status.ShouldBe(approval == locked ? 503 : 201)))));
        }

        Print("comment beside a locked row", rounds.SelectMany(round => round.Where((_, at) => created[at] != locked)));
    }

    [Fact]
    public async Task Requests_are_refused_while_the_database_hangs_and_succeed_afterward()
    {
        var path = PathOf(await CreateAsync(one));
        var processes = Processes.WithChildren(cluster.Server.ProcessId);
        Processes.Signal("STOP", processes);
        try
        {
            // These requests wait for the timeout, and thereby open the circuit breaker.
            await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => RefusedAsync()));
            Print("read while the database hangs", await SampleAsync(20, _ => TimeAsync(RefusedAsync)));
        }
        finally
        {
            Processes.Signal("CONT", processes);
        }

        Print("recovery after the hang", await Task.WhenAll(cluster.Nodes.Select(node => UntilAsync(node.Host.Client, Requester, path, 200))));

        async Task RefusedAsync() => (await Requester.GetAsync(one, path)).Status.ShouldBe(503);
    }

    [Fact]
    public async Task Waiter_gets_a_decision_without_a_message_from_the_deciding_node()
    {
        var database = await cluster.Server.CreateDatabaseAsync();
        await using var waiting = await Region.StartAsync(database);
        await using var deciding = await Region.StartAsync(database, number: 1);
        var created = await CreateManyAsync(deciding.Client, Samples);
        var waits = Array.ConvertAll(created, approval => Requester.GetAsync(waiting.Client, PathOf(approval) + "/decision?wait=30"));
        var took = new List<Task<TimeSpan>>();
        foreach (var (approval, wait) in created.Zip(waits))
        {
            await ApproveAsync(deciding.Client, approval);
            took.Add(TimeAsync(async () => (await wait).Text("status").ShouldBe("approved")));
        }

        Print("decision from an unconnected node", await Task.WhenAll(took));
    }

    [Fact]
    public async Task Decision_reaches_a_webhook_although_it_refuses_every_request_message()
    {
        var arrivals = new ConcurrentDictionary<string, TaskCompletionSource>(StringComparer.Ordinal);
        TaskCompletionSource Arrival(string id) => arrivals.GetOrAdd(id, _ => new(TaskCreationOptions.RunContinuationsAsynchronously));
        var refused = 0;
        shared.Receiver.Accepts = message =>
        {
            if (message.GetProperty("type").GetString()!.Contains("requested", StringComparison.Ordinal))
            {
                Interlocked.Increment(ref refused);
                return false;
            }

            Arrival(message.GetProperty("data").GetProperty("id").GetString()!).TrySetResult();
            return true;
        };
        var took = await SampleAsync(40, async number =>
        {
            var created = await CreateAsync(one, channel: "webhook");
            if (number == 0)
                await Eventually.Async(() => Volatile.Read(ref refused) > 0, Patience);
            await ApproveAsync(one, created);
            return await TimeAsync(() => Arrival(created.Text("id")).Task.WaitAsync(Patience));
        });
        Print("decision webhook", took);
    }

    [Fact]
    public async Task Newer_request_supersedes_the_older_one()
    {
        var older = await CreateAsync(one, concurrency: "checkout");
        var took = await SampleAsync(40, async number =>
        {
            var path = PathOf(older);
            older = await CreateAsync(number % 2 == 0 ? two : one, concurrency: "checkout");
            return await TimeAsync(async () => (await Requester.GetAsync(one, path + "/decision?wait=30")).Text("status").ShouldBe("cancelled"));
        });
        Print("superseded request", took);
    }

    [Fact]
    public async Task Revoked_API_key_is_refused_on_another_node_and_its_stream_closes()
    {
        var took = await Task.WhenAll(Enumerable.Range(0, 40).Select(async number =>
        {
            var key = await Operator.PostAsync(one, "/api/keys", new { name = $"revoked-{number}", roles = new[] { "requester" } });
            var holder = new Person(key.Text("name"), key.Text("key"));
            var first = await holder.GetAsync(two, Inbox);
            first.Status.ShouldBe(200, $"{first.Body}");
            using var patience = new CancellationTokenSource(Patience);
            using var stream = await ConnectAsync(two, holder, patience.Token);
            (await Operator.DeleteAsync(one, "/api/keys/" + key.Text("id"))).Status.ShouldBe(204);
            return await Task.WhenAll(UntilAsync(two, holder, Inbox, 401), TimeAsync(async () =>
            {
                var buffer = new byte[4096];
                while (stream.CloseStatus is null)
                    await stream.ReceiveAsync(buffer, patience.Token);
            }));
        }));
        Print("refusal of a revoked key", took.Select(pair => pair[0]));
        Print("closing of its stream", took.Select(pair => pair[1]));
    }

    [Fact]
    public async Task Group_change_by_SCIM_applies_on_another_node()
    {
        var took = await Task.WhenAll(Enumerable.Range(0, 10).Select(async number =>
        {
            var group = await ScimAsync(HttpMethod.Post, "/Groups", "schemas:core:2.0:Group", "displayName", $"team{number}");
            var path = PathOf(await Requester.PostAsync(one, "/api/approvals", new { title = "Deploy", approvers = new[] { $"group:team{number}" } }));
            var member = Person.Of($"member{number}@example.com", "approver");
            var id = (await ScimAsync(HttpMethod.Post, "/Users", "schemas:core:2.0:User", "userName", member.Name)).Text("id");
            (await member.GetAsync(two, path)).Status.ShouldBe(404);
            return await SampleAsync(6, async change =>
            {
                object[] operations = [new { op = change % 2 == 0 ? "add" : "remove", path = "members", value = new[] { new { value = id } } }];
                await ScimAsync(HttpMethod.Patch, "/Groups/" + group.Text("id"), "api:messages:2.0:PatchOp", "Operations", operations);
                return await UntilAsync(two, member, path, change % 2 == 0 ? 200 : 404);
            });
        }));
        Print("group change", took.SelectMany(changes => changes));
    }

    [Fact]
    public async Task Deactivation_by_SCIM_applies_on_another_node()
    {
        var took = await Task.WhenAll(Enumerable.Range(0, 40).Select(async number =>
        {
            var leaver = Person.Of($"leaver{number}@example.com", "approver");
            var id = (await ScimAsync(HttpMethod.Post, "/Users", "schemas:core:2.0:User", "userName", leaver.Name)).Text("id");
            (await leaver.GetAsync(two, Inbox)).Status.ShouldBe(200);
            await ScimAsync(HttpMethod.Patch, "/Users/" + id, "api:messages:2.0:PatchOp", "Operations", new[] { new { op = "replace", path = "active", value = false } });
            return await UntilAsync(two, leaver, Inbox, 401);
        }));
        Print("deactivation", took);
    }

    [Fact]
    public async Task Sign_out_applies_on_another_node()
    {
        var took = await Task.WhenAll(Enumerable.Range(0, 40).Select(async number =>
        {
            var user = Person.Of($"signed-out{number}@example.com", "approver");
            (await user.GetAsync(two, Inbox)).Status.ShouldBe(200);
            (await Operator.PostAsync(one, $"/api/people/{user.Name}/sign-out")).Status.ShouldBe(200);
            return await UntilAsync(two, user, Inbox, 401);
        }));
        Print("sign-out", took);
    }

    [Fact]
    public async Task In_app_notification_reaches_a_stream_on_another_node()
    {
        var took = await Task.WhenAll(Enumerable.Range(0, 40).Select(async number =>
        {
            var reader = Person.Of($"reader{number}@example.com", "approver");
            using var patience = new CancellationTokenSource(Patience);
            using var stream = await ConnectAsync(two, reader, patience.Token);
            (await Requester.PostAsync(one, "/api/approvals", new { title = "Deploy", approvers = new[] { "user:" + reader.Name } })).Status.ShouldBe(201);
            return await TimeAsync(async () =>
            {
                var buffer = new byte[4096];
                var length = 0;
                while (buffer.AsSpan(0, length).IndexOf("\"notification\""u8) < 0)
                    length = (await stream.ReceiveAsync(buffer, patience.Token)).Count;
            });
        }));
        Print("in-app notification", took);
    }

    [Theory]
    [InlineData(false, 401)]
    [InlineData(true, 400)]
    public async Task Create_with_20000_principals_is_refused(bool isAuthenticated, int status)
    {
        var body = Policy(stages: 20, rules: 20, (stage, rule) => Enumerable.Range(0, 50).Select(i => ((stage * 7) + (rule * 11) + i) % 2000));
        var caller = isAuthenticated ? Requester : new Person("stranger", "invalid");
        var took = await SampleAsync(Samples, _ => TimeAsync(async () => (await caller.PostAsync(one, "/api/approvals", body)).Status.ShouldBe(status)));
        Print($"oversized policy with status {status}", took);
    }

    [Theory]
    [InlineData("disjoint")]
    [InlineData("everybody everywhere")]
    [InlineData("chain")]
    [InlineData("scattered")]
    public async Task Largest_allowed_policy_is_created_and_voted_on(string shape)
    {
        var body = shape switch
        {
            "disjoint" => Policy(stages: 20, rules: 5, (stage, rule) => Enumerable.Range(((stage * 5) + rule) * 5, 5)),
            "everybody everywhere" => Policy(stages: 4, rules: 5, (_, _) => Enumerable.Range(0, 25)),
            "chain" => Policy(stages: 10, rules: 20, (stage, rule) => Enumerable.Range((stage * 20) + rule, 2)),
            _ => Policy(stages: 10, rules: 10, (stage, rule) => Enumerable.Range(0, 5).Select(i => ((stage * 53) + (rule * 17) + (i * 41)) % 200)),
        };
        var voter = Person.Of("u0", "approver");
        var took = await SampleAsync(40, _ => TimeAsync(async () =>
        {
            var created = await Requester.PostAsync(one, "/api/approvals", body);
            created.Status.ShouldBe(201, created.Body.ToString());
            (await voter.PostAsync(one, PathOf(created) + "/approve")).Status.ShouldBe(200);
        }));
        Print($"largest policy ({shape})", took);
    }

    [Fact]
    public async Task Guide_search_answers_broad_and_long_queries()
    {
        var library = new GuideLibrary(new Links(null, () => []));
        string[] queries =
        [
            "approval", "database connection string", "a e i o u", "request server approval user setting node default",
            new('x', GuideSearch.MaxQuery), string.Join(' ', "abcdefghijklmnopqrstuvwxyz".AsEnumerable()),
        ];
        library.Search(queries[0]).Hits.ShouldNotBeEmpty();
        // Until the JIT compiler has optimized the search, it takes several times as long.
        for (var round = 0; round < 3 * Samples; round++)
            Array.ForEach(queries, query => library.Search(query));
        foreach (var query in queries)
            Print($"guide search ({query})", await SampleAsync(2 * Samples, _ => TimeAsync(() => Task.FromResult(library.Search(query)))));
    }

    /// <summary>A create body in which each rule needs one vote from the users with the given numbers.</summary>
    private static JsonElement Policy(int stages, int rules, Func<int, int, IEnumerable<int>> users) => JsonSerializer.SerializeToElement(new
    {
        title = "Deploy",
        stages = Enumerable.Range(0, stages).Select(stage => new
        {
            rules = Enumerable.Range(0, rules).Select(rule => new { from = users(stage, rule).Select(user => $"user:u{user}"), min = 1 }),
        }),
    });

    private static async Task<ClientWebSocket> ConnectAsync(HttpClient node, Person caller, CancellationToken cancellationToken)
    {
        var stream = new ClientWebSocket();
        stream.Options.SetRequestHeader("Authorization", "Bearer " + caller.Token);
        await stream.ConnectAsync(new Uri($"ws://{node.BaseAddress!.Authority}/api/stream"), cancellationToken);
        return stream;
    }

    private static async Task<List<TimeSpan>> SampleAsync(int count, Func<int, Task<TimeSpan>> measure)
    {
        var samples = new List<TimeSpan>();
        for (var number = 0; number < count; number++)
            samples.Add(await measure(number));
        return samples;
    }

    private static async Task<TimeSpan> TimeAsync(Func<Task> work)
    {
        var began = Stopwatch.GetTimestamp();
        await work();
        return Stopwatch.GetElapsedTime(began);
    }

    private static Task<TimeSpan> UntilAsync(HttpClient node, Person caller, string path, int status) =>
        TimeAsync(() => Eventually.Async(async () => (await caller.GetAsync(node, path)).Status == status, Patience, $"{path} does not return {status}"));

    private async Task<Reply> ScimAsync(HttpMethod method, string resource, string schema, string name, object value)
    {
        var body = new Dictionary<string, object>(StringComparer.Ordinal) { ["schemas"] = new[] { "urn:ietf:params:scim:" + schema }, [name] = value };
        var reply = await MeasuredCluster.Directory.SendAsync(one, method, "/scim/v2" + resource, body);
        reply.Status.ShouldBeInRange(200, 204, reply.Body.ToString());
        return reply;
    }

    private void Print(string name, IEnumerable<TimeSpan> samples) => new Latencies(samples).Print(name, output.WriteLine);
}
