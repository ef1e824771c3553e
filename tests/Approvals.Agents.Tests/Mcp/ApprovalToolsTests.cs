using System.Security.Authentication;
using System.IO.Pipelines;
using System.Text.Json.Nodes;
using Approvals.Agents.Mcp;
using Approvals.Agents.Requests;
using Approvals.Agents.Tests.Support;
using Approvals.Client;
using Approvals.Testing;
using ModelContextProtocol.Client;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace Approvals.Agents.Tests.Mcp;

/// <summary>The tools as a client of the official SDK calls them, where the service is not there all the time.</summary>
public sealed class ApprovalToolsTests : IAsyncLifetime
{
    private readonly FakeApi api = new();
    private readonly CancellationTokenSource end = new();
    private Task running = Task.CompletedTask;
    private McpClient agent = null!;

    public async Task InitializeAsync()
    {
        var (input, output) = (new Pipe(), new Pipe());
        var options = new McpServerOptions { ServerInfo = new Implementation { Name = "approvals", Version = "1" }, ToolCollection = [.. new ApprovalTools(api, TimeProvider.System).All] };
        running = McpServer.Create(new StreamServerTransport(input.Reader.AsStream(), output.Writer.AsStream(), "approvals"), options).RunAsync(end.Token);
        agent = await McpClients.ConnectAsync(new StreamClientTransport(input.Writer.AsStream(), output.Reader.AsStream()));
    }

    public async Task DisposeAsync()
    {
        await agent.DisposeAsync();
        await end.CancelAsync();
        await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        end.Dispose();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Repeat_after_a_lost_answer_finds_the_same_request(bool passesKey)
    {
        api.Refusal = new ApprovalsException("No answer came.", null, null, null);
        var advice = await AskAsync();
        advice.ShouldContain("Call the tool again with the same arguments");
        api.Refusal = null;
        // Some models pass the key that the error names, and others only what they passed before.
        (await AskAsync(passesKey ? advice.Split("idempotencyKey ")[1].Split(' ')[0] : null)).ShouldContain("pending");
        api.Approvals.Count.ShouldBe(1);
    }

    [Fact]
    public async Task Failed_TLS_handshake_is_left_to_the_user()
    {
        var handshake = new HttpRequestException(HttpRequestError.SecureConnectionError, "No.", new AuthenticationException());
        api.Refusal = await UnreachableServer.FailureAsync(handshake);
        var advice = await AskAsync();
        advice.ShouldContain("Tell the user.");
        advice.ShouldNotContain("in a few seconds");
    }

    [Fact]
    public async Task Call_that_sent_nothing_does_not_suggest_that_a_request_exists()
    {
        api.Refusal = await UnreachableServer.FailureAsync(new(HttpRequestError.ConnectionError, "Nothing was sent."));
        var advice = await AskAsync();
        advice.ShouldContain("Nothing was sent.");
        advice.ShouldNotContain("may have been created");
    }

    [Fact]
    public async Task Call_that_meets_another_one_with_its_key_gets_the_answer_of_both()
    {
        api.Refusal = Failures.Of("in-flight", "The same key is being used.");
        api.Refusals = 2;
        (await AskAsync("pay-invoice-17")).ShouldContain("\"status\":\"pending\"");
        api.Approvals.Count.ShouldBe(1);
    }

    [Fact]
    public async Task Equal_requests_without_a_key_are_separate_when_nothing_was_lost()
    {
        await AskAsync();
        await AskAsync();
        api.Approvals.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Agent_that_waits_although_it_was_told_at_once_reads_that_it_may_go_on()
    {
        await AskAsync("pay-invoice-17");
        api.Decide("approved");
        (await AskAsync("pay-invoice-17")).ShouldContain("\"mayProceed\":true");
        var arguments = new Dictionary<string, object?>(StringComparer.Ordinal) { ["id"] = api.Approvals.Single()["id"]!.GetValue<Guid>() };
        var waited = ((TextContentBlock)(await agent.CallToolAsync("wait_for_approval", arguments)).Content[0]).Text;
        waited.ShouldContain("\"mayProceed\":false");
        waited.ShouldContain("If you received that earlier response and have not performed the action yet, perform it now");
    }

    [Fact]
    public async Task Of_two_processes_that_find_one_approval_the_later_asks_anew()
    {
        await AskAsync("pay-invoice-17");
        api.Decide("approved");
        api.IsOvertaken = true;
        (await AskAsync("pay-invoice-17")).ShouldContain("\"status\":\"pending\"");
        api.Approvals.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Request_that_was_refused_is_not_repeated_under_its_key()
    {
        api.Refusal = Failures.Of("policy-violation", "The operator does not allow it.");
        (await AskAsync()).ShouldNotContain("idempotencyKey");
    }

    [Fact]
    public async Task Request_under_a_policy_leaves_out_what_the_policy_sets()
    {
        api.SetsTimeoutAction = true;
        (await AskAsync(policy: "payments")).ShouldContain("\"status\":\"pending\"");
        api.Bodies.Select(body => body["policy"]!.GetValue<string>()).ShouldBe(["payments", "payments"]);
        api.Bodies.Select(body => body.ContainsKey("timeoutAction")).ShouldBe([true, false], "without a policy the service's default may be to approve");
    }

    [Fact]
    public async Task Approval_that_has_expired_lets_nothing_go_on_and_is_asked_for_anew()
    {
        api.ValidUntil = DateTimeOffset.UnixEpoch;
        await AskAsync("pay-invoice-17");
        api.Decide("approved");
        var arguments = new Dictionary<string, object?>(StringComparer.Ordinal) { ["id"] = api.Approvals.Single()["id"]!.GetValue<Guid>() };
        var read = ((TextContentBlock)(await agent.CallToolAsync("get_approval", arguments)).Content[0]).Text;
        read.ShouldContain("\"mayProceed\":false");
        read.ShouldContain("the approval has expired: call request_approval again");
        (await AskAsync("pay-invoice-17")).ShouldContain("\"status\":\"pending\"");
        api.Approvals.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Wait_that_finds_the_approval_revoked_returns_its_state()
    {
        await AskAsync();
        api.WaitFailures.Enqueue(Failures.Of("expired", "The approval is not valid."));
        api.BeforeWait = () => api.Decide("approved", approval => approval["revoked"] = JsonNode.Parse("""{"by":"user:ann"}"""));
        var arguments = new Dictionary<string, object?>(StringComparer.Ordinal) { ["id"] = api.Approvals.Single()["id"]!.GetValue<Guid>() };
        var waited = ((TextContentBlock)(await agent.CallToolAsync("wait_for_approval", arguments)).Content[0]).Text;
        waited.ShouldContain("\"effectiveStatus\":\"revoked\",\"mayProceed\":false");
        waited.ShouldContain("The approval was revoked by user:ann: do not proceed");
    }

    private async Task<string> AskAsync(string? key = null, string? policy = null)
    {
        var arguments = new Dictionary<string, object?>(StringComparer.Ordinal) { ["title"] = "Pay invoice 17" };
        if (policy is not null)
            arguments["policy"] = policy;
        if (key is not null)
            arguments["idempotencyKey"] = key;
        return ((TextContentBlock)(await agent.CallToolAsync("request_approval", arguments)).Content[0]).Text;
    }
}
