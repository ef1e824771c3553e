using System.Globalization;
using Approvals.Application.Deliveries;
using Approvals.Application.Notifications;
using Approvals.Domain.Notifications;
using Approvals.Domain.Requests;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Api;

namespace Approvals.Host.Tests.Answers;

/// <summary>
/// Compares whole responses with golden files, because clients rely on every byte: names, order, nulls, escapes, headers and the texts of refusals.
/// </summary>
public sealed class AnswerTests : IDisposable
{
    private const string Unknown = "0199a1b2-c3d4-7e5f-8a9b-ffffffffffff";

    private const string Deploy = """
        {"title":"Deploy <b>\"4711\"</b> & ü","description":"A\nB","context":{"build":4711,"cost":12.50},"workflowId":"w","jobId":"j","tags":{"team":"a"},"approvers":["user:ann","group:ops"],"requireMinApprovers":2,"timeoutMs":1800000,"timeoutAction":"escalate","escalation":[{"afterMs":900000,"to":["user:cto"]}],"remindBeforeMs":[300000],"inputs":[{"name":"ticket","type":"string","pattern":"^CHG-[0-9]+$","required":true}],"priority":"high"}
        """;

    private readonly ApiHost host = new();
    private readonly Transcript transcript = new();
    private int made;

    public AnswerTests() => host.World.MakeId = () => Id(++made);

    [Fact]
    public async Task Responses_to_commands_match_the_golden_file()
    {
        await Ask("ci", "POST /api/approvals", Deploy.Trim());
        await Ask("ci", "POST /api/approvals", """{"title":"Keyed"}""", ("Idempotency-Key", "k1"));
        await Ask("ci", "POST /api/approvals", """{ "title": "Keyed" }""", ("Idempotency-Key", "k1"));
        await Ask("ci", "POST /api/approvals", """{"title":"Another"}""", ("Idempotency-Key", "k1"));
        await Ask("ci", "POST /api/approvals?x=1", """{"title":"t"}""");
        await Ask("ci", "POST /api/approvals?x=1", """{"title":""}""");
        await Ask("ci", "POST /api/approvals", """{"title":"","approvers":["ann"],"priority":"x","timeoutMs":-1}""");
        await Ask("ci", "POST /api/approvals", """{"titel":"t","timeoutMs":1.5,"approvers":[1,2]}""");
        await Ask("ci", "POST /api/approvals", """{"title":"t","title":"u"}""");
        await Ask("ci", "POST /api/approvals", """{"title":"t","context":{"a":1e400}}""", ("Idempotency-Key", "k2"));
        await Ask("ci", "POST /api/approvals", "{\"title\":");
        await Ask("ci", "POST /api/approvals", "");
        await Ask("ci", "POST /api/approvals", "null");
        await Ask("ci", "POST /api/approvals", "[]");
        await Ask("ci", "POST /api/approvals", """{"title":"t"}""", ("Idempotency-Key", "a b"));
        await Ask("ci", "POST /api/approvals", """{"title":"t"}""", ("If-Match", "nonsense"));
        await Ask("", "POST /api/approvals", """{"title":""}""");
        await Ask("", "POST /api/approvals", "{");
        await Ask("audit", "POST /api/approvals", """{"title":"t"}""");
        var one = "/api/approvals/" + Id(1);
        await Ask("ann", $"POST {one}/approve");
        await Ask("ann", $"POST {one}/approve", """{"comment":"Fine <i>","inputs":{"ticket":"CHG-1"}}""", ("If-Match", "\"7\""));
        await Ask("ann", $"POST {one}/approve", """{"revision":9}""");
        await Ask("ann", $"POST {one}/approve", """{"inputs":[],"comment":"\u0007"}""");
        await Ask("ann", $"POST {one}/approve?y=1", """{"reason":"x"}""");
        await Ask("ann", $"POST {one}/approve?y=1", "{}");
        await Ask("ann", $"POST {one}/approve", "{}", ("If-Match", "3"));
        await Ask("ann", $"POST {one}/approve", """{"comment":"Fine <i>","inputs":{"ticket":"CHG-1"}}""", ("If-Match", "\"1\", W/\"1\""), ("Idempotency-Key", "v"));
        await Ask("ann", $"POST {one}/approve", """{"inputs":{"ticket":"CHG-1"},"comment":"Fine <i>"}""", ("Idempotency-Key", "v"));
        await Ask("ann", $"POST {one}/reject", """{"reason":"No."}""");
        await Ask("ann", $"DELETE {one}/vote");
        await Ask("ann", $"DELETE {one}/vote", """{"x":1}""");
        await Ask("ann", $"POST {one}/delegate", """{"to":"eve","reason":"\u0000"}""");
        await Ask("ann", $"POST {one}/delegate", """{"to":"user:ben","reason":"Away."}""");
        await Ask("ann", $"POST {one}/delegate", """{"to":"user:ci"}""");
        await Ask("ann", $"DELETE {one}/delegate");
        await Ask("ann", $"POST {one}/comments", """{"text":"When?"}""", ("Idempotency-Key", "c"));
        await Ask("ann", $"POST {one}/comments", """{"text":"When?"}""", ("Idempotency-Key", "c"));
        await Ask("ann", $"POST {one}/comments", """{"text":"Where?"}""", ("Idempotency-Key", "c"));
        await Ask("ann", $"POST {one}/comments", "{}");
        await Ask("ci", $"POST {one}/remind");
        await Ask("ci", $"POST {one}/remind");
        await Ask("ci", $"POST {one}/remind", null, ("Idempotency-Key", "r"));
        await Ask("ci", $"POST {one}/remind", null, ("Idempotency-Key", "r"));
        await Ask("ann", $"POST {one}/override", """{"outcome":"approved","reason":"Now."}""");
        await Ask("root", $"POST {one}/override", """{"outcome":"cancelled"}""");
        await Ask("root", $"POST {one}/erase", """{"reason":"Asked to."}""");
        await Ask("eve", $"POST {one}/approve", """{"inputs":{"ticket":"CHG-1"}}""");
        await Ask("ann", $"POST {one}/reject", """{"reason":"No.","comment":"Not today."}""");
        await Ask("ann", $"POST {one}/approve");
        await Ask("ci", $"POST {one}/cancel", """{"reason":"Late."}""");
        await Ask("root", $"POST {one}/erase?z", """{"reason":"Asked to."}""");
        await Ask("root", $"POST {one}/erase", """{"reason":"Asked to."}""");
        await Ask("ci", $"POST /api/approvals/{Id(2)}/cancel");
        await Ask("ann", $"POST /api/approvals/{Unknown}/approve");
        await Ask("ann", "POST /api/approvals/nonsense/approve", """{"x":1}""");
        await Ask("", "POST /api/approvals/nonsense/approve");
        await Ask("ann", $"PATCH {one}");
        await Ask("root", $"POST {one}/nothing", "{}");
        await Ask("ci", "POST /api/approvals", """{"title":"Batch","approvers":["user:ann"]}""");
        await Ask("ann", "POST /api/approvals/batch", $$"""{"decisions":[{"id":"{{Id(made)}}","verdict":"approve","comment":"Routine."},{"id":"{{Id(1)}}","verdict":"reject","reason":"x"},{"id":"{{Unknown}}","verdict":"approve"}]}""");
        await Ask("ann", "POST /api/approvals/batch", $$"""{"decisions":[null,{"id":"x","verdict":"maybe"},{"id":"{{Unknown}}","verdict":"reject"},{"id":"{{Unknown}}","verdict":"approve"}]}""");
        await Ask("ann", "POST /api/approvals/batch", """{"decisions":[]}""");
        await Ask("ci", $"POST /api/approvals/{Id(made)}/result", """{"outcome":"failed","exitCode":1,"message":"Disk full."}""");
        await Ask("ci", $"POST /api/approvals/{Id(made)}/result", """{"outcome":"succeeded"}""");

        transcript.ShouldMatchGoldenFile("commands");
    }

    [Fact]
    public async Task Responses_to_reads_match_the_golden_file()
    {
        await host.As("ci").CreateAsync(Deploy);
        await host.As("ci").CreateAsync("""{"title":"Second","approvers":["user:ann"],"timeoutMs":null}""");
        await host.As("ci").CreateAsync("""{"title":"Third","approvers":["user:ann"],"tags":{"a":"=1"}}""");
        using var vote = await host.As("ann").PostAsync($"/api/approvals/{Id(3)}/reject", """{"reason":"-2, no \"way\""}""");
        var (one, decided) = ("/api/approvals/" + Id(1), "/api/approvals/" + Id(3));
        await Ask("ann", $"GET {one}");
        await Ask("ann", $"GET {one}", null, ("If-None-Match", "W/\"1\""));
        await Ask("ann", $"GET {one}", null, ("If-None-Match", "1"));
        await Ask("ann", $"GET {one}?fields=a");
        await Ask("ann", $"GET /api/approvals/{Unknown}");
        await Ask("ann", "GET /api/approvals/nonsense?x=1");
        await Ask("", "GET /api/approvals/nonsense?x=1");
        await Ask("ann", $"GET {one}/decision");
        await Ask("ann", $"GET {decided}/decision?wait=1");
        await Ask("ann", $"GET {decided}/decision?wait=61&x=1");
        await Ask("ann", $"GET {one}/gate");
        await Ask("ann", $"GET {decided}/gate?rejected=204");
        await Ask("ann", $"GET {decided}/gate?rejected=299&approved=99");
        await Ask("ann", $"GET /api/approvals/{Unknown}/gate");
        await Ask("ann", "GET /api/approvals/pending");
        await Ask("ann", "GET /api/approvals/pending?mine=true&sort=created&limit=1");
        await Ask("ann", "GET /api/approvals/pending?mine=yes&sort=x&limit=0&requester=ci&tag=a&q=%ff&priority=a&priority=b&cursor=x&y=1");
        await Ask("ann", "GET /api/approvals/pending?cursor=x");
        await Ask("ann", "GET /api/approvals/pending?prioritty=high&zzzzzzzzzz=1");
        await Ask("", "GET /api/approvals/pending?limit=0");
        await Ask("ann", "GET /api/approvals/history");
        await Ask("ann", "GET /api/approvals/history", null, ("Accept", "text/csv"));
        await Ask("ann", "GET /api/approvals/history?from=2026-02-01&to=2026-01-01&status=pending&approver=x");
        await Ask("ann", $"GET {decided}/audit");
        await Ask("audit", $"GET {decided}/audit");
        await Ask("audit", $"GET {decided}/audit?limit=1");
        await Ask("ann", $"GET {decided}/events");
        await Ask("ann", $"GET {decided}/events", null, ("Last-Event-ID", "3"));
        await Ask("ann", $"GET {decided}/events", null, ("Last-Event-ID", "x"));
        await Ask("ann", "GET /api/approvals/statistics");
        await Ask("ann", "GET /api/approvals/statistics?from=x");
        await Ask("ann", "GET /api/approvals/statistics?x=x");
        await Ask("audit", "GET /api/approvals/statistics?from=2026-01-01");
        await Ask("audit", "GET /api/approvals/statistics?from=2026-01-02&to=2026-01-01");

        transcript.ShouldMatchGoldenFile("reads");
    }

    [Fact]
    public async Task Responses_about_notifications_and_preferences_match_the_golden_file()
    {
        await host.As("ci").CreateAsync(Deploy);
        foreach (var i in new[] { 1, 2 })
        {
            host.Deliveries.Items[Id(10 + i)] = new InAppNotification
            {
                Id = Id(10 + i),
                ApprovalId = Id(1),
                Event = "requested",
                Recipient = "user:ann",
                Title = "Deploy <b>",
                CreatedAt = host.World.Now.AddMinutes(i),
                ReadAt = null,
                ResolvedAt = i == 1 ? host.World.Now : null,
            };
            host.Deliveries.Records[Id(20 + i)] = new DeliveryRecord
            {
                Id = Id(20 + i),
                ApprovalId = Id(1),
                Channel = "slack",
                Recipient = "user:ann",
                Event = "requested",
                Template = "approval-requested",
                Status = i == 1 ? DeliveryStatus.Failed : DeliveryStatus.Pending,
                Attempts = 2,
                LastError = i == 1 ? "No <such> channel" : null,
                History = i == 1
                    ? [new DeliveryAttempt(host.World.Now, DeliveryStatus.Failed) { Code = 404, Error = "No", DurationMs = 12 }, new DeliveryAttempt(host.World.Now, DeliveryStatus.Sent)]
                    : [],
                CreatedAt = host.World.Now,
                SentAt = i == 1 ? host.World.Now : null,
                ReadAt = null,
            };
        }

        await Ask("ann", $"GET /api/approvals/{Id(1)}/notifications");
        await Ask("eve", $"GET /api/approvals/{Id(1)}/notifications");
        await Ask("root", $"POST /api/deliveries/{Id(21)}/retry");
        await Ask("root", $"POST /api/deliveries/{Unknown}/retry");
        await Ask("root", "POST /api/deliveries/x/retry");
        await Ask("ann", $"POST /api/deliveries/{Id(21)}/retry");
        await Ask("ann", $"POST /api/deliveries/{Id(21)}/retry?x=1");
        await Ask("ann", "GET /api/notifications");
        await Ask("ann", "GET /api/notifications?limit=1&unread=true");
        await Ask("ann", "GET /api/notifications?unread=1&limit=x&limit=y");
        await Ask("ann", "GET /api/notifications/count");
        await Ask("ann", $"POST /api/notifications/{Id(11)}/read");
        await Ask("ann", $"POST /api/notifications/{Unknown}/read");
        await Ask("ann", "POST /api/notifications/read-all");
        await Ask("", "POST /api/notifications/read-all");
        await Ask("ann", "GET /api/preferences");
        await Ask("ann", "PUT /api/preferences", """{"channels":{"requested":["slack","email"],"commented":[]},"timeZone":"Europe/Berlin","quietHours":{"from":"22:00","to":"07:00","timeZone":"Europe/Berlin"},"outOfOffice":{"from":"2026-12-21T08:00:00Z","to":"2027-01-04T09:00:00+01:00","delegate":"user:Ben"}}""");
        await Ask("ann", "GET /api/preferences");
        await Ask("ann", "PUT /api/preferences", """{"channels":{"x":["pigeon"]},"timeZone":"Mars","quietHours":{"from":"25:00"},"outOfOffice":{"from":"x"}}""");
        await Ask("ann", "PUT /api/preferences?x=1", """{"channels":{"x":["pigeon"]},"timeZone":"Mars"}""");
        await Ask("ann", "PUT /api/preferences", "");

        transcript.ShouldMatchGoldenFile("messages");
    }

    [Fact]
    public async Task Response_to_a_violation_of_the_minimum_policy_matches_the_golden_file()
    {
        using var strict = new ApiHost(new MinimumPolicy([new MinimumPolicyRule { MinApprovers = 2 }]), new RequestDefaults());

        await transcript.AskAsync(strict.As("ci"), "ci", "POST /api/approvals", """{"title":"t"}""");

        transcript.ShouldMatchGoldenFile("policy");
    }

    public void Dispose() => host.Dispose();

    private Task<string> Ask(string who, string call, string? body = null, params (string, string)[] headers) => transcript.AskAsync(
        who switch
        {
            "" => host.Anonymous(),
            "audit" => host.As(who, "Auditor"),
            "root" => host.As(who, "Operator, Requester"),
            _ => host.As(who),
        },
        who.Length == 0 ? "nobody" : who, call, body, headers);

    private static Guid Id(int number) => Guid.Parse("0199a1b2-c3d4-7e5f-8a9b-" + number.ToString("x12", CultureInfo.InvariantCulture));
}
