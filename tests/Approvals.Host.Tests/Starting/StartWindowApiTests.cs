using System.Globalization;
using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.Starting;

[Collection(WithTokenIssuingNodes.Name)]
public sealed class StartWindowApiTests(TokenIssuingNodes nodes)
{
    private const long Hour = 3_600_000;

    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Dev = User.Of("dev@company.com", ["requester"]);

    [Theory]
    [InlineData("null", Hour, 201)]
    [InlineData("28800000", Hour, 201)]
    [InlineData("28800000", 8 * Hour, 201)]
    [InlineData("28800000", 9 * Hour, 403)]
    [InlineData("28800000", 0, 400)]
    public async Task Requester_can_only_shorten_the_validity(string ofPolicy, long validForMs, int status)
    {
        var policy = await PutPolicyAsync($$"""{"approvers": ["user:ann@company.com"], "validForMs": {{ofPolicy}}}""");

        var reply = (await nodes.One.PostAsync(Dev, "/api/approvals", new { title = "Deploy", policy, validForMs })).Expect(status);

        if (status == 201)
            reply.Json.GetProperty("validForMs").GetInt64().ShouldBe(validForMs);
    }

    [Fact]
    public async Task Window_begins_at_the_start_time_and_limits_the_deadline()
    {
        var notBefore = TimeProvider.System.GetUtcNow().AddHours(1);
        var body = new { title = "Deploy", notBefore, validForMs = Hour, timeoutMs = 24 * Hour };

        var created = (await nodes.One.PostAsync(Dev, "/api/approvals", body)).Expect(201);

        (TimeIn(created, "windowEnd") - TimeIn(created, "notBefore")).ShouldBe(TimeSpan.FromHours(1));
        TimeIn(created, "deadline").ShouldBe(TimeIn(created, "windowEnd"));
    }

    [Fact]
    public async Task Start_time_at_the_end_of_the_calendar_is_refused()
    {
        var body = new { title = "Deploy", notBefore = "9999-12-31T23:59:59Z", validForMs = Hour };

        (await nodes.One.PostAsync(Dev, "/api/approvals", body)).ExpectProblem(400, "invalid-request");
    }

    [Theory]
    [InlineData(DayOfWeek.Friday, "rejected", 1)]
    [InlineData(DayOfWeek.Saturday, "pending", 2)]
    [InlineData(DayOfWeek.Monday, "pending", 1)]
    public async Task Conditions_on_the_time_read_the_start_time(DayOfWeek day, string status, int stages)
    {
        var policy = await PutPolicyAsync("""
            {
              "timeZone": "UTC",
              "autoReject": [{"when": {"fact": "/time/weekday", "op": "eq", "value": "fri"}, "reason": "Not on Fridays."}],
              "stages": [
                {"rules": [{"from": ["user:ann@company.com"]}]},
                {"rules": [{"from": ["user:bob@company.com"]}], "mandatory": true,
                 "when": {"fact": "/time/weekday", "op": "in", "value": ["sat", "sun"]}}
              ]
            }
            """);
        var now = TimeProvider.System.GetUtcNow();
        var notBefore = Enumerable.Range(1, 7).Select(days => now.AddDays(days)).Single(time => time.DayOfWeek == day);

        var created = (await nodes.One.PostAsync(Dev, "/api/approvals", new { title = "Deploy", policy, notBefore })).Expect(201);

        (created.String("status"), created.Json.GetProperty("stages").GetArrayLength()).ShouldBe((status, stages));
    }

    private static DateTimeOffset TimeIn(Reply reply, string field) =>
        DateTimeOffset.Parse(reply.String(field), CultureInfo.InvariantCulture);

    private async Task<string> PutPolicyAsync(string json)
    {
        var name = Guid.NewGuid().ToString("N");
        (await nodes.One.SendAsync(Root, HttpMethod.Put, "/api/policies/" + name, JsonNode.Parse(json))).Expect(201);
        return name;
    }
}
