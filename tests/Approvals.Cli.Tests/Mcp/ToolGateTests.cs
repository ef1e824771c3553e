using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Agents.Requests;
using Approvals.Agents.Tests.Support;
using Approvals.Agents.ToolCalls;
using Approvals.Cli.Mcp;

namespace Approvals.Cli.Tests.Mcp;

public sealed class ToolGateTests
{
    private static readonly ToolCall Call = CallOf("""{"path": "/tmp/a"}""");

    private readonly FakeApi api = new();

    [Theory]
    [InlineData("delete_*", "delete_file", true)]
    [InlineData("delete_*", "read_file", false)]
    [InlineData("*", "anything", true)]
    [InlineData("Delete", "delete", false)]
    public void Tool_needs_approval_when_a_pattern_fits(string pattern, string tool, bool expected) => Gate(pattern).Requires(tool).ShouldBe(expected);

    [Fact]
    public async Task Repeated_call_goes_on_waiting_for_the_same_approval()
    {
        var gate = Gate();
        (await gate.AskAsync(Call)).ShouldNotBeNull().ShouldContain("again with exactly the same arguments");
        api.Decide("approved");
        (await gate.AskAsync(Call)).ShouldBeNull();
        api.Approvals.Count.ShouldBe(1);
    }

    /// <summary>A call that was pending before an upgrade must find its request again.</summary>
    [Fact]
    public async Task Idempotency_key_is_stable_across_versions()
    {
        await Gate().AskAsync(Call);
        api.Keys.ShouldBe(["mcp-proxy-543a1f6ceb419568e36373d6d782e94c8b943a242da288aa2375a2a0a30dca54-1"]);
    }

    [Fact]
    public async Task One_approval_lets_one_call_through()
    {
        var gate = Gate();
        await gate.AskAsync(Call);
        api.Decide("approved");
        var answers = await Task.WhenAll(gate.AskAsync(Call), gate.AskAsync(Call));
        answers.Count(answer => answer is null).ShouldBe(1);
        (await gate.AskAsync(Call)).ShouldNotBeNull();
    }

    [Fact]
    public async Task Other_arguments_need_their_own_approval()
    {
        var gate = Gate();
        await gate.AskAsync(Call);
        api.Decide("approved");
        (await gate.AskAsync(CallOf("""{"path": "/tmp/b"}"""))).ShouldNotBeNull();
        api.Approvals.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Approval_for_one_server_does_not_apply_to_another()
    {
        var (staging, production) = (Gate(target: "staging"), Gate(target: "production"));
        await staging.AskAsync(Call);
        api.Decide("approved");
        (await production.AskAsync(Call)).ShouldNotBeNull().ShouldContain("the request is still pending");
        (await staging.AskAsync(Call)).ShouldBeNull();
        api.Approvals.Select(approval => (string?)approval["context"]!["server"]).ShouldBe(["staging", "production"]);
    }

    [Fact]
    public async Task Approval_that_no_call_used_by_its_deadline_counts_no_more()
    {
        var gate = Gate();
        api.Deadline = TimeProvider.System.GetUtcNow().AddMinutes(-1);
        await gate.AskAsync(Call);
        api.Decide("approved");
        (await gate.AskAsync(Call)).ShouldNotBeNull();
        api.Approvals.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Approval_that_has_expired_is_asked_for_anew_under_the_policy_of_the_gate()
    {
        var gate = new ToolGate(api, new ToolGateOptions("files", ["*"], []) { Policy = "tools", Wait = TimeSpan.FromMilliseconds(1) }, new SlowTime());
        await gate.AskAsync(Call);
        api.ValidUntil = DateTimeOffset.UnixEpoch;
        api.Decide("approved");
        (await gate.AskAsync(Call)).ShouldNotBeNull().ShouldContain("the request is still pending");
        api.Approvals.Count.ShouldBe(2);
        api.Bodies.ShouldAllBe(body => body["policy"]!.GetValue<string>() == "tools");
    }

    [Theory]
    [InlineData(true, "Do not proceed, and do not request approval again")]
    [InlineData(false, "Call the tool again to request a new approval.")]
    public async Task Approval_that_is_revoked_or_expired_lets_nothing_through(bool isRevoked, string advice)
    {
        var gate = Gate();
        await gate.AskAsync(Call);
        api.Decide("approved", approval =>
        {
            approval["validUntil"] = DateTimeOffset.UnixEpoch;
            if (isRevoked)
                approval["revoked"] = new JsonObject { ["by"] = "user:ann", ["at"] = DateTimeOffset.UnixEpoch };
        });
        (await gate.AskAsync(Call)).ShouldNotBeNull().ShouldContain(advice);
        api.Approvals.Count.ShouldBe(1);
    }

    [Fact]
    public async Task Approval_of_another_call_lets_nothing_through()
    {
        var gate = Gate();
        await gate.AskAsync(Call);
        api.Decide("approved", approval => approval["context"]!["toolCall"]!["arguments"]!["path"] = "/");
        (await gate.AskAsync(Call)).ShouldNotBeNull();
    }

    [Fact]
    public async Task New_process_finds_the_request_of_the_one_that_was_killed()
    {
        await Gate().AskAsync(Call);
        (await Gate().AskAsync(Call)).ShouldNotBeNull();
        api.Decide("approved");
        (await Gate().AskAsync(Call)).ShouldBeNull();
        api.Approvals.Count.ShouldBe(1);
        (await Gate().AskAsync(Call)).ShouldNotBeNull("the approval let a call through");
    }

    [Fact]
    public async Task Requests_are_withdrawn_when_the_process_ends_and_the_next_one_asks_anew()
    {
        var gate = Gate();
        await gate.AskAsync(Call);
        await gate.EndAsync();
        api.Approvals.Single()["status"]!.GetValue<string>().ShouldBe("cancelled");
        (await Gate().AskAsync(Call)).ShouldNotBeNull().ShouldContain("the request is still pending");
        api.Approvals.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Equal_call_of_another_process_is_asked_for_anew_when_the_one_that_asked_ends()
    {
        var (first, second) = (Gate(), Gate());
        await first.AskAsync(Call);
        await second.AskAsync(Call);
        api.Approvals.Count.ShouldBe(1);
        await first.EndAsync();
        (await second.AskAsync(Call)).ShouldNotBeNull().ShouldContain("the request is still pending");
        api.Approvals.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Rejection_is_told_to_every_process_that_waits_for_it()
    {
        api.Decision = _ => "rejected";
        var open = new TaskCompletionSource();
        var first = Gate().AskAsync(Call, _ => open.Task);
        (await Gate().AskAsync(Call)).ShouldNotBeNull().ShouldContain("rejected");
        open.SetResult();
        (await first).ShouldNotBeNull().ShouldContain("rejected");
        api.Approvals.Count.ShouldBe(1);
    }

    [Fact]
    public async Task Call_that_a_person_has_withdrawn_is_refused()
    {
        await Gate().AskAsync(Call);
        api.Decide("cancelled", approval => approval["decision"]!["reason"] = "Not today.");
        (await Gate().AskAsync(Call)).ShouldNotBeNull().ShouldContain("Not today.");
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 2)]
    public async Task Rejection_by_timeout_is_told_to_the_process_that_asked_and_a_later_one_asks_anew(bool isSameProcess, int requests)
    {
        var gate = Gate();
        await gate.AskAsync(Call);
        api.Decide("rejected", approval => approval["deadline"] = TimeProvider.System.GetUtcNow().AddMinutes(-1));
        await (isSameProcess ? gate : Gate()).AskAsync(Call);
        api.Approvals.Count.ShouldBe(requests);
    }

    [Fact]
    public async Task Equal_calls_at_the_same_time_are_asked_for_separately_and_found_again()
    {
        var open = new TaskCompletionSource();
        var gate = Gate();
        // The first call is still waiting when the second one comes.
        var first = gate.AskAsync(Call, _ => open.Task);
        await gate.AskAsync(Call);
        open.SetResult();
        await first;
        api.Approvals.Count.ShouldBe(2);
        var next = new TaskCompletionSource();
        gate = Gate();
        first = gate.AskAsync(Call, _ => next.Task);
        await gate.AskAsync(Call);
        next.SetResult();
        await first;
        api.Approvals.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Call_is_asked_for_once_when_the_answer_was_lost()
    {
        api.Refusal = Failures.Of("unavailable", "No answer came.");
        (await Gate().AskAsync(Call)).ShouldNotBeNull().ShouldContain("Call the tool again with the same arguments");
        api.Refusal = null;
        await Gate().AskAsync(Call);
        api.Approvals.Count.ShouldBe(1);
    }

    [Fact]
    public async Task Nothing_runs_when_the_service_does_not_answer()
    {
        api.Refusal = Failures.Of("unavailable", "No answer came.");
        (await Gate().AskAsync(Call)).ShouldNotBeNull().ShouldContain("the request could not be created");
    }

    [Fact]
    public async Task Agent_that_gives_its_reason_in_other_words_finds_the_same_request()
    {
        await Gate().AskAsync(Call, reason: "The disk is full.");
        api.Bodies[^1]["description"]!.GetValue<string>().ShouldEndWith("\n> The disk is full\\.\n>");
        api.Decide("approved");
        (await Gate().AskAsync(Call, reason: "There is no space left.")).ShouldBeNull();
        api.Approvals.Count.ShouldBe(1);
    }

    [Theory]
    [InlineData("content", 300_000)]
    [InlineData("日本語", 100_000)]
    public async Task Call_that_is_larger_than_a_request_is_approved_as_a_whole(string word, int count)
    {
        var text = string.Concat(Enumerable.Repeat(word, count));
        var gate = Gate();
        await gate.AskAsync(Writing(text + "a"));
        var body = api.Bodies[^1];
        JsonSerializer.SerializeToUtf8Bytes(body).Length.ShouldBeLessThan(200 * 1024);
        var shown = body["context"]!["toolCall"]!["arguments"]!;
        shown["path"]!.GetValue<string>().ShouldBe("/srv/a");
        shown["content"]!["beginning"]!.GetValue<string>().ShouldBe(text[..1_000]);
        shown["content"]!["bytes"]!.GetValue<int>().ShouldBe(Encoding.UTF8.GetByteCount(text) + 1);
        shown["content"]!["sha256"]!.GetValue<string>().ShouldBe(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text + "a"))));
        api.Decide("approved");
        (await gate.AskAsync(Writing(text + "b"))).ShouldNotBeNull("its last letter is another");
        // A small call that looks like what people saw of the large one.
        (await gate.AskAsync(new ToolCall { Name = "write_file", Arguments = shown.Deserialize<Dictionary<string, JsonElement>>() })).ShouldNotBeNull();
        (await gate.AskAsync(Writing(text + "a"))).ShouldBeNull();
    }

    [Fact]
    public async Task Call_with_very_many_arguments_can_be_asked_for()
    {
        var many = Enumerable.Range(0, 50_000).ToDictionary(number => $"argument-{number}", _ => JsonSerializer.SerializeToElement("value"), StringComparer.Ordinal);
        await Gate().AskAsync(new ToolCall { Name = "set", Arguments = many });
        JsonSerializer.SerializeToUtf8Bytes(api.Bodies.ShouldHaveSingleItem()).Length.ShouldBeLessThan(200 * 1024);
        api.Bodies[0]["context"]!["toolCall"]!["name"]!.GetValue<string>().ShouldBe("set");
    }

    [Theory]
    [InlineData("user:ann", "votes", "rejected by a person. Do not repeat this call. Follow the feedback. Feedback: Use the copy.")]
    [InlineData(null, "timeout", "rejected automatically (timeout), not by a person.")]
    public async Task Agent_can_tell_a_word_of_people_from_a_rule(string? by, string cause, string expected)
    {
        var gate = Gate();
        await gate.AskAsync(Call);
        api.Decide("rejected", approval =>
        {
            var decision = approval["decision"]!.AsObject();
            (decision["cause"], decision["by"]) = (cause, by is null ? [] : new JsonArray(by));
            decision["reason"] = by is null ? null : "Use the copy.";
        });
        var verdict = await gate.AskAsync(new Question("Run delete_file", "delete_file was not run", Call.AddTo([])), null, default);
        verdict.Refusal.ShouldNotBeNull().ShouldContain(expected);
        verdict.State.ShouldNotBeNull().Decision.ShouldNotBeNull().ByPeople.ShouldBe(by is not null);
    }

    private static ToolCall Writing(string content) => new()
    {
        Name = "write_file",
        Arguments = new Dictionary<string, JsonElement>(StringComparer.Ordinal) { ["path"] = JsonSerializer.SerializeToElement("/srv/a"), ["content"] = JsonSerializer.SerializeToElement(content) },
    };

    private ToolGate Gate(string pattern = "*", string target = "files") => new(api, new ToolGateOptions(target, [pattern], []) { Wait = TimeSpan.FromMilliseconds(1) }, new SlowTime());

    private static ToolCall CallOf(string arguments) => new() { Name = "delete_file", Arguments = JsonSerializer.Deserialize<Dictionary<string, JsonElement>>(arguments) };
}
