using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests;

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
        var service = new FakeService().On($"GET {Request}", used).On($"GET {Request}/decision", used);

        var run = await Run.Async(service, "wait", FakeService.Id, "--wait-for", "100ms");

        run.Exit.ShouldBe(13, run.Error);
        run.Error.ShouldContain("The freeze has not ended.");
    }

    private static FakeService FrozenService() =>
        new FakeService().On($"GET {Request}", Frozen).Refuse($"GET {Request}/decision", HttpStatusCode.Conflict, "frozen", "Incident");
}
