using System.Text.Json;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Commands;

[Trait("Tier", "Release")]
public sealed class FreezeServerTests(RealService service) : IClassFixture<RealService>
{
    private static readonly string Operator = Tokens.Create("ann", ["approver", "operator"], []);
    private static readonly string Requester = Tokens.Create("bob", ["requester"], []);

    [Fact]
    public async Task Operator_freezes_exempts_a_hotfix_and_lifts()
    {
        var freeze = await IdOfAsync(Operator, "freeze", "start", "--reason", "Incident");
        var feature = await IdOfAsync(Requester, "request", "--title", "Feature");
        var hotfix = await IdOfAsync(Requester, "request", "--title", "Hotfix");
        await OutputOfAsync(Operator, "approve", hotfix);
        await OutputOfAsync(Operator, "approve", feature);

        (await OutputOfAsync(Requester, "freeze", "list")).ShouldMatch("active +all requests .* Incident");
        var exemption = await Run.Async(service, Operator, ["freeze", "exempt", hotfix, "--reason", "Fixes it."]);
        exemption.Exit.ShouldBe(0, exemption.Error);
        exemption.Error.ShouldMatch("(?s)older requests can start after.*Feature.*cancel");
        await OutputOfAsync(Requester, "wait", hotfix);
        (await OutputOfAsync(Operator, "freeze", "lift", freeze, "--dry-run")).ShouldContain("Feature");
        await OutputOfAsync(Requester, "comment", feature, "--body", "Outdated");
        var preview = await Run.Async(service, Operator, ["freeze", "lift", freeze, "--dry-run"]);
        preview.Error.ShouldContain("approvals before the freeze");
        preview.Error.ShouldMatch($"Warning for {feature[^8..]}: .*Outdated");
        (await OutputOfAsync(Requester, "show", feature)).ShouldContain("has its approvals. On hold for a freeze: Incident");
        (await OutputOfAsync(Requester, "list")).ShouldContain("the end of a freeze");
        (await OutputOfAsync(Operator, "freeze", "lift", freeze[^8..])).ShouldContain("Feature");
        await OutputOfAsync(Requester, "wait", feature);
    }

    [Fact]
    public async Task Operator_schedules_a_freeze_lifts_one_occurrence_and_removes_the_schedule()
    {
        var (from, until) = TestFreezes.SpanAround(TimeProvider.System.GetUtcNow());
        string[] create = ["freeze", "schedule", "--reason", "Weekend", "--from", from!, "--until", until!, "--time-zone", "UTC"];
        var first = await Run.Async(service, Operator, create);
        first.Error.ShouldStartWith("This freezes all requests now, until ");
        (await Run.Async(service, Operator, create)).Error.ShouldStartWith("This schedule already exists");
        var schedule = await IdOfAsync(Operator, create);
        var feature = await IdOfAsync(Requester, "request", "--title", "Feature");
        await OutputOfAsync(Operator, "approve", feature);

        (await OutputOfAsync(Requester, "freeze", "schedule", "list")).ShouldContain("active now");
        (await OutputOfAsync(Requester, "freeze", "list", "-o", "json")).Split("Weekend").Length.ShouldBeGreaterThan(9);
        var current = (await RowsAsync()).ShouldHaveSingleItem();
        current.ShouldContain("active (weekly)");
        (await OutputOfAsync(Operator, "freeze", "schedule", "remove", schedule, "--dry-run")).ShouldContain("Feature");
        var declined = await Shell.RunAsync(
            $"echo n | script -qec 'approvals freeze schedule remove {schedule}' /dev/null",
            ("TERM", "dumb"), ("APPROVALS_URL", service.Url), ("APPROVALS_TOKEN", Operator));
        declined.Output.ShouldMatch("(?s)Removing this schedule releases.*Remove the schedule, .*The schedule was not removed");
        await OutputOfAsync(Operator, "freeze", "lift", current[..8]);
        await OutputOfAsync(Requester, "wait", feature);
        (await RowsAsync()).ShouldHaveSingleItem().ShouldContain("planned (weekly)");
        await OutputOfAsync(Operator, "freeze", "schedule", "remove", schedule[^8..]);
        (await RowsAsync()).ShouldBeEmpty();

        async Task<string[]> RowsAsync() => Array.FindAll(
            (await OutputOfAsync(Requester, "freeze", "list")).Split('\n'),
            row => row.Contains("Weekend", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("fri 16:00", "sun 24:00", "UTC", "--until 'sun 24:00' must be a day and a time from 00:00 to 23:59")]
    [InlineData("fri 4pm", "sat", "UTC", "--from 'fri 4pm', --until 'sat' must be a day and a time")]
    [InlineData("fri 16:00", "mon 08:00", "EST", "--time-zone must be UTC or an Area/Location name, such as Europe/Berlin")]
    public async Task Invalid_schedule_names_the_option(string from, string until, string zone, string error)
    {
        string[] valid = ["freeze", "schedule", "--reason", "Invalid", "--from", "tue 18:00", "--until", "wed 08:00"];

        var run = await Run.Async(service, Operator, [.. valid, "--from", from, "--until", until, "--time-zone", zone]);

        run.Error.ShouldContain(error);
    }

    [Fact]
    public async Task Show_calls_an_approval_neither_pending_in_a_freeze_nor_revoked_after_its_erasure()
    {
        var id = await IdOfAsync(Requester, "request", "--title", "Finished");
        await OutputOfAsync(Operator, "approve", id);
        var freeze = await IdOfAsync(Operator, "freeze", "start", "--reason", "Incident");
        var frozen = await OutputOfAsync(Requester, "show", id);
        await OutputOfAsync(Operator, "freeze", "lift", freeze);

        frozen.ShouldContain("Approved. New starts are frozen.");
        frozen.ShouldNotMatch("pending|Waiting on");

        using var http = new HttpClient { DefaultRequestHeaders = { Authorization = new("Bearer", Operator) } };
        using var body = new StringContent("""{"reason":"Personal data"}""", null, "application/json");
        using var erasure = await http.PostAsync($"{service.Url}/api/approvals/{id}/erase", body);
        erasure.EnsureSuccessStatusCode();

        (await OutputOfAsync(Requester, "show", id)).ShouldMatch("Status +approved");
        var wait = await Run.Async(service, Requester, ["wait", id]);
        (wait.Exit, wait.Error).ShouldBe((14, "The approval was erased.\n"));
    }

    [Fact]
    public async Task Same_key_and_duration_resume_a_request_with_a_start_time()
    {
        string[] request = ["request", "--title", "Tonight", "--idempotency-key", "tonight", "--not-before"];
        var first = await IdOfAsync(Requester, [.. request, "2h"]);

        (await IdOfAsync(Requester, [.. request, "2h"])).ShouldBe(first);
        (await Run.Async(service, Requester, [.. request, "5h"])).Exit.ShouldBe(1);
    }

    [Theory]
    [InlineData("")]
    [InlineData("--until 2h")]
    public async Task Hook_denies_with_the_reason_instead_of_prompting_locally(string end)
    {
        var options = end.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var freeze = await IdOfAsync(Operator, ["freeze", "start", "--reason", "Incident", .. options]);
        var call = $$"""{"hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{},"tool_use_id":"{{freeze}}"}""";

        var run = await Run.Async(service, Requester, ["hook", "claude-code", "--wait", "2s", "--on-timeout", "ask"], call);
        await OutputOfAsync(Operator, "freeze", "lift", freeze);

        run.Output.ShouldMatch("\"deny\".*Incident", run.Error);
    }

    private async Task<string> IdOfAsync(string token, params string[] args) =>
        JsonElement.Parse(await OutputOfAsync(token, [.. args, "-o", "json"])).GetProperty("id").ToString();

    private async Task<string> OutputOfAsync(string token, params string[] args)
    {
        using var deadline = new CancellationTokenSource(Eventually.DefaultDeadline);
        var run = await Run.Async(service, token, args, cancellationToken: deadline.Token);
        run.Exit.ShouldBe(0, run.Error);
        return run.Output;
    }
}
