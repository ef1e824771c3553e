using System.Collections.Concurrent;
using System.Diagnostics;
using Approvals.Application.Cluster;
using Approvals.Channels.Tests.Support;
using Approvals.Host.Operations;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Operations;

/// <summary>Two nodes on one database, and a job that sends its trace with each request.</summary>
[Collection(TelemetryCollection.Name)]
[Trait("Tier", "CI")]
public sealed class TraceTests(TraceTests.TwoNodes nodes) : IClassFixture<TraceTests.TwoNodes>
{
    private const string Job = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private const string OtherJob = "00-5b8aa5a2d2c872e8321cf37308d69df2-051581bf3cb55c13-01";
    private const string Approver = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";

    private static readonly User Ci = User.Of("ci", ["requester"]);
    private static readonly User Ann = User.Approver("ann");

    private readonly Service one = nodes.One;
    private readonly Service two = nodes.Two;

    [Fact]
    public async Task Trace_leads_from_the_request_over_the_entity_on_another_node_and_the_commit_to_delivery_and_waiter()
    {
        using var spans = new Recording();
        var id = (await one.SendAsync(Ci, HttpMethod.Post, "/api/approvals", new { title = "Traced", approvers = new[] { "user:ann" }, notifyChannels = new[] { "webhook" } }, ("traceparent", Job))).Expect(201).String("id");
        var waiting = two.SendAsync(Ci, HttpMethod.Get, $"/api/approvals/{id}/decision?wait=30", null, ("traceparent", Job));
        (await two.SendAsync(Ann, HttpMethod.Post, $"/api/approvals/{id}/approve", null, ("traceparent", Approver))).Expect(200);
        (await waiting).Expect(200);
        await Eventually.Async(() => Task.FromResult(spans.Of(Job).Count(span => span.OperationName == "deliver webhook") >= 2), because: "the decision was not delivered");
        // Because the span of a request ends after its answer, we wait for that of the vote.
        await Eventually.Async(() => spans.Of(Approver).Any(span => span.Kind == ActivityKind.Server), because: "the span of the vote has not ended");

        // The create: one tree in the trace of the job.
        ShouldBeCommitted(Job, "create").ShouldAllBe(create => Equals(create.GetTagItem("approval.id"), id));
        // The vote: sent to the second node, decided on the first, in the trace of the approver, and linked with that of the job.
        var votes = ShouldBeCommitted(Approver, "cast_vote");
        // The decision in the trace of the job, from the creation on, with the link to the vote.
        var decision = spans.Of(Job).Single(span => span.OperationName == "decision");
        var vote = votes.Single(span => span.SpanId == decision.Links.Single().Context.SpanId);
        vote.Links.ShouldContain(link => link.Context.TraceId == ActivityContext.Parse(Job, null).TraceId);
        decision.GetTagItem("approval.outcome").ShouldBe("approved");
        decision.Duration.ShouldBeGreaterThan(TimeSpan.Zero);

        // Because the nodes have just joined, a slow command may have gone to a stand-in too, which has a span of its own.
        List<Activity> ShouldBeCommitted(string trace, string command)
        {
            var attempts = spans.Of(trace).Where(span => span.OperationName == command).ToList();
            attempts.Count.ShouldBeInRange(1, 3);
            attempts.ShouldAllBe(attempt => spans.ParentOf(attempt).Kind == ActivityKind.Server);
            spans.Of(trace).ShouldContain(span => span.OperationName == "commit" && attempts.Any(attempt => attempt.SpanId == span.ParentSpanId));
            return attempts;
        }
    }

    [Fact]
    public async Task Deliveries_pass_on_the_trace_of_the_requester_also_when_nobody_records_traces()
    {
        var delivered = await DeliveredAsync("Passed on", ("traceparent", OtherJob));
        delivered.Headers["traceparent"].ShouldStartWith(OtherJob[..36]);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("00-not-a-trace-01")]
    [InlineData("00-00000000000000000000000000000000-0000000000000000-01")]
    public async Task Deliveries_carry_no_trace_when_the_requester_sent_none(string? sent)
    {
        (string, string)[] headers = sent is null ? [] : [("traceparent", sent)];
        (await DeliveredAsync("Alone", headers)).Headers.Keys.ShouldNotContain("traceparent", StringComparer.OrdinalIgnoreCase);
    }

    [Fact]
    public void Exported_spans_contain_no_addresses()
    {
        using var span = new Activity("POST").Start();
        span.SetTag("url.full", "https://hooks.example.com/SECRET").SetTag("url.path", "/r/SECRET").SetTag("url.query", "?key=SECRET").SetTag("http.route", "/r/{token}");
        using var processor = new Telemetry.WithoutAddresses();
        processor.OnEnd(span);
        span.TagObjects.ShouldBe([new KeyValuePair<string, object?>("http.route", "/r/{token}")]);
    }

    /// <summary>Creates an approval, and returns the first call of its webhook.</summary>
    private async Task<Received> DeliveredAsync(string title, params (string, string)[] headers)
    {
        var body = new { title, approvers = new[] { "user:ann" }, notifyChannels = new[] { "webhook" } };
        var id = (await one.SendAsync(Ci, HttpMethod.Post, "/api/approvals", body, headers)).Expect(201).String("id");
        await Eventually.Async(() => nodes.Calls.Any(call => call.Text.Contains(id, StringComparison.Ordinal)), because: "nothing was delivered");
        return nodes.Calls.First(call => call.Text.Contains(id, StringComparison.Ordinal));
    }

    /// <summary>The nodes share the shards, and send messages to one webhook.</summary>
    public sealed class TwoNodes : IAsyncLifetime
    {
        private Receiver receiver = null!;

        public Service One { get; private set; } = null!;

        public Service Two { get; private set; } = null!;

        internal IEnumerable<Received> Calls => receiver.Calls;

        public async Task InitializeAsync()
        {
            receiver = await Receiver.StartAsync();
            var database = await PreparedDatabase.OnPostgresAsync();
            Service Node() => new("postgres", database, ("Channels:Webhook:Url", receiver.Url.ToString()), ("Channels:Webhook:AllowPrivateNetworks", "true"));
            (One, Two) = (Node(), Node());
            _ = (One.Client, Two.Client);
            await Eventually.Async(() => Hosted(One) + Hosted(Two) == Shard.Count && Hosted(One) > 0 && Hosted(Two) > 0, TimeSpan.FromSeconds(60), "the nodes share no shards");
        }

        public async Task DisposeAsync()
        {
            await Two.DisposeAsync();
            await One.DisposeAsync();
            await receiver.DisposeAsync();
        }

        private static int Hosted(Service node) => node.Services.GetRequiredService<IShards>().Hosted.Count;
    }

    /// <summary>Records the spans of this process, as the OpenTelemetry SDK does.</summary>
    private sealed class Recording : IDisposable
    {
        private readonly ConcurrentQueue<Activity> ended = new();
        private readonly ActivityListener listener;

        public Recording()
        {
            listener = new ActivityListener
            {
                ShouldListenTo = source => source.Name.StartsWith("Approvals.", StringComparison.Ordinal) || source.Name is "Microsoft.AspNetCore" or "System.Net.Http",
                Sample = (ref ActivityCreationOptions<ActivityContext> _) => ActivitySamplingResult.AllDataAndRecorded,
                ActivityStopped = ended.Enqueue,
            };
            ActivitySource.AddActivityListener(listener);
        }

        public IEnumerable<Activity> Of(string traceParent) => ended.Where(span => span.TraceId == ActivityContext.Parse(traceParent, null).TraceId);

        public Activity ParentOf(Activity child) => ended.Single(span => span.SpanId == child.ParentSpanId);

        public void Dispose() => listener.Dispose();
    }
}
