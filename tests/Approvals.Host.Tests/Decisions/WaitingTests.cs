using System.Net;
using Approvals.Host.Tests.Support.Api;

namespace Approvals.Host.Tests.Decisions;

/// <summary>Waiting for a decision with long polling, and the gate for programs that check a status code.</summary>
public sealed class WaitingTests : IDisposable
{
    private readonly ApiHost host = new();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Wait_ends_with_the_deciding_vote_on_this_node_or_another(bool remote)
    {
        host.World.Feed.IsRemote = remote;
        var id = await host.As("ci").CreateAsync("""{"title":"t"}""");
        var waiting = host.As("ci").GetAsync($"/api/approvals/{id}/decision?wait=60");
        await Calls.UntilAsync(() => host.Reader.Finds == 1);

        using var vote = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");
        using var answer = await waiting.WaitAsync(Calls.Patience);

        answer.StatusCode.ShouldBe(HttpStatusCode.OK);
        (await answer.JsonAsync()).GetProperty("status").GetString().ShouldBe("approved");
        answer.Headers.ETag!.Tag.ShouldBe("\"3\"");
        host.Reader.Finds.ShouldBe(remote ? 2 : 1);
        await Calls.UntilAsync(() => host.World.Feed.SubscriberCount == 0);
    }

    [Fact]
    public async Task Wait_continues_after_a_vote_that_does_not_decide_and_then_returns_204()
    {
        var id = await host.As("ci").CreateAsync();
        var waiting = host.As("ci").GetAsync($"/api/approvals/{id}/decision?wait=30");
        await Calls.UntilAsync(() => host.Time.Timers == 1);
        using var vote = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");
        await Calls.UntilAsync(() => host.Reader.Finds == 2);

        host.Time.Advance(TimeSpan.FromSeconds(30));
        using var answer = await waiting.WaitAsync(Calls.Patience);

        answer.StatusCode.ShouldBe(HttpStatusCode.NoContent);
        answer.Headers.ETag!.Tag.ShouldBe("\"2\"");
    }

    [Fact]
    public async Task Decision_without_a_wait_returns_204_while_pending_and_200_when_decided()
    {
        var id = await host.As("ci").CreateAsync("""{"title":"t"}""");

        using var pending = await host.As("ci").GetAsync($"/api/approvals/{id}/decision");
        using var vote = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");
        using var decided = await host.As("ci").GetAsync($"/api/approvals/{id}/decision?wait=60");

        pending.StatusCode.ShouldBe(HttpStatusCode.NoContent);
        decided.StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [Fact]
    public async Task Wait_ends_at_once_with_204_when_the_node_drains()
    {
        var id = await host.As("ci").CreateAsync();
        var waiting = host.As("ci").GetAsync($"/api/approvals/{id}/decision?wait=60");
        await Calls.UntilAsync(() => host.Time.Timers == 1);

        host.Drain.End();
        using var first = await waiting.WaitAsync(Calls.Patience);
        using var second = await host.As("ci").GetAsync($"/api/approvals/{id}/decision?wait=60").WaitAsync(Calls.Patience);

        first.StatusCode.ShouldBe(HttpStatusCode.NoContent);
        second.StatusCode.ShouldBe(HttpStatusCode.NoContent);
    }

    [Fact]
    public async Task Wait_of_a_disconnected_client_releases_its_subscription_and_logs_no_error()
    {
        var id = await host.As("ci").CreateAsync();
        using var leaving = new CancellationTokenSource();
        var waiting = host.As("ci").GetAsync($"/api/approvals/{id}/decision?wait=60", leaving.Token);
        await Calls.UntilAsync(() => host.Time.Timers == 1);

        await leaving.CancelAsync();

        await Should.ThrowAsync<OperationCanceledException>(() => waiting);
        await Calls.UntilAsync(() => host.World.Feed.SubscriberCount == 0);
        host.Log.Errors.ShouldBeEmpty();
    }

    [Fact]
    public async Task Agent_that_waits_longer_over_MCP_is_answered_pending_before_a_proxy_ends_the_request()
    {
        var id = await host.As("ci").CreateAsync();
        var waiting = host.As("ci").PostAsync(
            "/mcp", $$$$"""{"jsonrpc":"2.0","id":1,"method":"tools/call","params":{"name":"wait_for_approval","arguments":{"id":"{{{{id}}}}","waitSeconds":300}}}""",
            ("Accept", "application/json, text/event-stream"), ("Authorization", "Bearer any"));
        await Calls.UntilAsync(() => host.Time.Timers == 1);

        host.Time.Advance(TimeSpan.FromSeconds(60));
        using var answer = await waiting.WaitAsync(Calls.Patience);

        (await answer.Content.ReadAsStringAsync()).ShouldContain("\"status\":\"pending\"");
    }

    [Fact]
    public async Task Waits_of_a_thousand_clients_hold_no_threads()
    {
        const int Clients = 1_000;
        var id = await host.As("ci").CreateAsync("""{"title":"t"}""");
        var client = host.As("ci");
        var threads = ThreadPool.ThreadCount;
        var waiting = Enumerable.Range(0, Clients).Select(_ => client.GetAsync($"/api/approvals/{id}/decision?wait=60")).ToList();
        await Calls.UntilAsync(() => host.Time.Timers == Clients);
        // Other tests of this process need some threads too.
        ThreadPool.ThreadCount.ShouldBeLessThan(threads + Clients / 10);

        using var vote = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");

        var answers = await Task.WhenAll(waiting).WaitAsync(Calls.Patience);
        answers.ShouldAllBe(answer => answer.StatusCode == HttpStatusCode.OK);
        Array.ForEach(answers, answer => answer.Dispose());
    }

    [Fact]
    public async Task Wait_for_a_hidden_or_unknown_approval_returns_404()
    {
        var id = await host.As("ci").CreateAsync();

        using var unknown = await host.As("ci").GetAsync($"/api/approvals/{Guid.NewGuid()}/decision?wait=60");
        using var hidden = await host.As("eve").GetAsync($"/api/approvals/{id}/decision?wait=60");

        await unknown.ShouldBeProblemAsync(404, "not-found");
        await hidden.ShouldBeProblemAsync(404, "not-found");
    }

    [Theory]
    [InlineData("", 404, "pending")]
    [InlineData("approve", 200, "approved")]
    [InlineData("reject", 403, "rejected")]
    [InlineData("cancel", 410, "cancelled")]
    public async Task Gate_returns_200_only_for_an_approved_approval_by_default(string call, int code, string status)
    {
        var id = await DecidedBy(call);

        using var response = await host.As("ci").GetAsync($"/api/approvals/{id}/gate");

        ((int)response.StatusCode).ShouldBe(code);
        response.Headers.GetValues("Approval-Status").ShouldBe([status]);
        (await response.JsonAsync()).GetProperty("status").GetString().ShouldBe(status);
    }

    [Theory]
    [InlineData("", 202)]
    [InlineData("approve", 204)]
    [InlineData("reject", 599)]
    [InlineData("cancel", 200)]
    public async Task Gate_returns_the_status_codes_that_the_caller_chose(string call, int code)
    {
        var id = await DecidedBy(call);

        using var response = await host.As("ci").GetAsync($"/api/approvals/{id}/gate?pending=202&approved=204&rejected=599&cancelled=200");

        ((int)response.StatusCode).ShouldBe(code);
        (await response.Content.ReadAsByteArrayAsync()).Length.ShouldBe(code == 204 ? 0 : (int)response.Content.Headers.ContentLength!.Value);
    }

    [Fact]
    public async Task Gate_for_an_unknown_approval_returns_410_without_the_Approval_Status_header()
    {
        using var response = await host.As("ci").GetAsync($"/api/approvals/{Guid.NewGuid()}/gate?pending=200&cancelled=200");

        await response.ShouldBeProblemAsync(410, "not-found");
        response.Headers.Contains("Approval-Status").ShouldBeFalse();
    }

    [Fact]
    public async Task Gate_with_a_wait_returns_when_the_approval_is_decided()
    {
        var id = await host.As("ci").CreateAsync("""{"title":"t"}""");
        var waiting = host.As("ci").GetAsync($"/api/approvals/{id}/gate?wait=60");
        await Calls.UntilAsync(() => host.Time.Timers == 1);

        using var vote = await host.As("ann").PostAsync($"/api/approvals/{id}/approve");

        using var answer = await waiting.WaitAsync(Calls.Patience);
        answer.StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    public void Dispose() => host.Dispose();

    private async Task<Guid> DecidedBy(string call)
    {
        var id = await host.As("ci").CreateAsync("""{"title":"t"}""");
        if (call.Length == 0)
            return id;
        using var response = await host.As(call == "cancel" ? "ci" : "ann").PostAsync($"/api/approvals/{id}/{call}", call == "approve" ? null : """{"reason":"x"}""");
        response.StatusCode.ShouldBe(HttpStatusCode.OK);
        return id;
    }
}
