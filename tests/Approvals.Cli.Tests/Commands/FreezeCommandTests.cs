using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Commands;

public sealed class FreezeCommandTests
{
    private const string Request = $"/api/approvals/{FakeService.Id}";

    private static readonly string Frozen = FakeService.Approval("approved").Replace(
        "\"effectiveStatus\":\"approved\"",
        """ "effectiveStatus":"pending","hold":{"kind":"freeze","reason":"Incident","until":null,"ready":true}""",
        StringComparison.Ordinal);

    [Theory]
    [InlineData("2027-01-31T22:00+01:00")]
    [InlineData("2027-01-31T15:30:00.000-05:30")]
    [InlineData("2027-01-31 21:00:00Z")]
    public async Task Start_time_is_sent_as_an_instant(string time)
    {
        var service = new FakeService().On("POST /api/approvals", FakeService.Approval());

        var run = await Run.Async(service, "request", "--title", "Deploy", "--not-before", time);

        run.Exit.ShouldBe(0, run.Error);
        JsonElement.Parse(service.Calls.Single().Body).GetProperty("notBefore").GetString().ShouldBe("2027-01-31T21:00:00+00:00");
    }

    [Theory]
    [InlineData("2027-01-31T22:00:00")]
    [InlineData("2027-01-31")]
    [InlineData("22:00:00")]
    [InlineData("2200")]
    public async Task Time_without_an_offset_is_refused(string time)
    {
        var service = new FakeService();
        var file = $$"""{"title":"Deploy","notBefore":"{{time}}"}""";

        (await Run.Async(service, "request", "--title", "Deploy", "--not-before", time)).Error.ShouldContain("offset");
        (await Run.Async(service, "freeze", "start", "--reason", "Holiday", "--until", time)).Exit.ShouldBe(2);
        (await Run.Async(service, file, CancellationToken.None, "request", "--file", "-")).Exit.ShouldBe(2);
        service.Calls.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("2027-01-31T02:00:00Z", true)]
    [InlineData("2027-02-01T02:00:00Z", false)]
    public async Task Start_time_in_the_past_gets_a_warning(string time, bool warns)
    {
        var created = JsonNode.Parse(FakeService.Approval())!;
        created["createdAt"] = "2027-01-31T17:00:00Z";
        created["notBefore"] = time;
        var service = new FakeService().On("POST /api/approvals", created.ToJsonString());

        var run = await Run.Async(service, "request", "--title", "Deploy", "--not-before", time);

        run.Exit.ShouldBe(0, run.Error);
        run.Error.Contains("start time is in the past", StringComparison.Ordinal).ShouldBe(warns);
    }

    [Fact]
    public async Task Freeze_of_services_shows_its_scope_and_warnings()
    {
        const string Scope = """ "environments":["production"],"services":["shop","blog*"] """;
        var freeze = $$"""{"id":"{{FakeService.Id}}","from":"2027-01-31T17:00:00Z","active":true,{{Scope}},"warnings":["Check blog*."]}""";
        var service = new FakeService().On("POST /api/freezes", freeze);

        var run = await Run.Async(
            service, "freeze", "start", "--reason", "Outage", "--environment", "production", "--service", "shop", "--service", "blog*");

        run.Exit.ShouldBe(0, run.Error);
        service.Calls.Single().Body.ShouldBe($$"""{"reason":"Outage",{{Scope.Trim()}}}""");
        run.Output.ShouldContain("deployments of shop, blog* in production");
        run.Error.ShouldContain("Warning: Check blog*.");
    }

    [Fact]
    public async Task Wait_for_a_frozen_approval_prints_the_reason_and_continues_after_the_lift()
    {
        var service = FrozenService().On($"GET {Request}/decision", FakeService.Approval("approved"));

        var run = await Run.Async(service, "wait", FakeService.Id);

        run.Exit.ShouldBe(0, run.Error);
        run.Error.ShouldContain("The request has its approvals. On hold for a freeze: Incident");
    }

    [Fact]
    public async Task Wait_that_ends_during_the_freeze_exits_as_pending() =>
        (await Run.Async(FrozenService(), "wait", FakeService.Id, "--wait-for", "100ms")).Exit.ShouldBe(13);

    [Fact]
    public async Task Wait_for_a_used_approval_does_not_succeed_during_a_freeze()
    {
        var used = Frozen.Replace("\"pending\",\"hold\"", "\"approved\",\"startHold\"", StringComparison.Ordinal);
        var refusal = $$"""{"status":409,"code":"frozen","approval":{{used}}}""";
        var service = new FakeService().On($"GET {Request}", used).On($"GET {Request}/decision", refusal, HttpStatusCode.Conflict);

        var run = await Run.Async(service, "wait", FakeService.Id, "--wait-for", "100ms");

        run.Exit.ShouldBe(13, run.Error);
        run.Error.ShouldContain("The freeze has not ended.");
    }

    [Theory]
    [InlineData("pending", true, "2027-01-08T16:00:00Z", true)]
    [InlineData("pending", true, "2027-01-04T18:00:00Z", true)]
    [InlineData("pending", true, null, true)]
    [InlineData("pending", true, "2027-01-04T17:59:59Z", false)]
    [InlineData("pending", false, "2027-01-08T16:00:00Z", false)]
    [InlineData("approved", true, "2027-01-08T16:00:00Z", false)]
    public async Task Wait_says_if_a_ready_request_will_be_rejected_before_the_freeze_ends(
        string status, bool ready, string? until, bool warns)
    {
        var held = JsonNode.Parse(FakeService.Approval(status))!;
        held["effectiveStatus"] = "pending";
        held["deadline"] = "2027-01-04T18:00:00Z";
        held["hold"] = new JsonObject { ["kind"] = "freeze", ["reason"] = "Weekdays", ["until"] = until, ["ready"] = ready };
        var service = new FakeService()
            .On($"GET {Request}", held.ToJsonString()).On($"GET {Request}/decision", FakeService.Approval("rejected"));

        var run = await Run.Async(service, "wait", FakeService.Id);

        run.Error.ShouldContain("On hold for a freeze");
        run.Error.Contains("will be rejected at 2027-01-04 18:00:00Z, unless an operator lifts the freeze", StringComparison.Ordinal)
            .ShouldBe(warns, run.Error);
    }

    [Theory]
    [InlineData("--from", "fri 16:00", true)]
    [InlineData("--until", "Monday", true)]
    [InlineData("--until", "22:00", false)]
    public async Task Day_of_the_week_points_to_schedules(string option, string time, bool points)
    {
        var run = await Run.Async(new FakeService(), "freeze", "start", "--reason", "Weekend", option, time);

        run.Exit.ShouldBe(2);
        run.Error.Contains("use 'approvals freeze schedule'", StringComparison.Ordinal).ShouldBe(points, run.Error);
    }

    [Theory]
    [InlineData("A freeze schedule names this policy, and would not cover its replacement. Remove the schedule first.")]
    [InlineData("This action requires the operator role.")]
    public async Task Refusal_does_not_claim_that_a_role_is_missing(string detail)
    {
        var service = new FakeService().Refuse("DELETE /api/policies/deploy", HttpStatusCode.Forbidden, "forbidden", detail);

        var run = await Run.Async(service, "policy", "delete", "deploy");

        run.Error.ShouldContain(detail);
        run.Error.ShouldContain("If the cause is a missing role, check yours with 'approvals whoami'.");
    }

    private static FakeService FrozenService() =>
        new FakeService().On($"GET {Request}", Frozen).Refuse($"GET {Request}/decision", HttpStatusCode.Conflict, "frozen", "Incident");
}
