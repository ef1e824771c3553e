using System.Net;
using Approvals.Application.Changes;
using Approvals.Domain;
using Approvals.Host.Tests.Support.Api;

namespace Approvals.Host.Tests.Decisions;

/// <summary>A wait that begins while the node still has the committed state in memory postpones its read, but never answers from that state.</summary>
public sealed class WaitingAfterCreateTests : IDisposable
{
    private readonly ApiHost host = new();

    public void Dispose() => host.Dispose();

    [Fact]
    public async Task Decision_on_this_node_needs_no_read()
    {
        var created = await CreateAsync();
        var waiting = await BeginWaitAsync(created);

        using var vote = await host.As("ann").PostAsync($"/api/approvals/{created.Id}/approve");
        using var answer = await waiting.WaitAsync(Calls.Patience);

        (answer.StatusCode, host.Reader.Finds).ShouldBe((HttpStatusCode.OK, 0));
    }

    [Fact]
    public async Task Poll_of_the_versions_starts_the_read_even_without_a_change()
    {
        var created = await CreateAsync();
        var waiting = await BeginWaitAsync(created);

        host.World.Feed.Publish(new Change(created.Id, created.Version, null));
        await Calls.UntilAsync(() => host.Reader.Finds == 1);
        host.Time.Advance(TimeSpan.FromSeconds(30));
        using var answer = await waiting.WaitAsync(Calls.Patience);

        (answer.StatusCode, host.Reader.Finds).ShouldBe((HttpStatusCode.NoContent, 1));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Earlier_decision_whose_signal_was_lost_is_never_reported_as_pending(bool drains)
    {
        var created = await CreateAsync();
        using var vote = await host.As("ann").PostAsync($"/api/approvals/{created.Id}/approve");
        var waiting = await BeginWaitAsync(created);

        if (drains)
            host.Drain.End();
        else
            host.Time.Advance(TimeSpan.FromSeconds(30));
        using var answer = await waiting.WaitAsync(Calls.Patience);

        answer.StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [Fact]
    public async Task Stranger_gets_404_at_once()
    {
        var created = await CreateAsync();

        using var answer = await host.As("stranger", roles: "Requester").GetAsync($"/api/approvals/{created.Id}/decision?wait=30").WaitAsync(Calls.Patience);

        answer.StatusCode.ShouldBe(HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Old_state_is_not_used()
    {
        var created = await CreateAsync();
        host.Time.Advance(TimeSpan.FromSeconds(5));
        using var vote = await host.As("ann").PostAsync($"/api/approvals/{created.Id}/approve");

        using var answer = await host.As("ci").GetAsync($"/api/approvals/{created.Id}/decision?wait=30").WaitAsync(Calls.Patience);

        answer.StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    [Fact]
    public async Task Caller_whose_credential_is_expiring_gets_the_stored_state()
    {
        var created = await CreateAsync();
        using var vote = await host.As("ann").PostAsync($"/api/approvals/{created.Id}/approve");
        var client = host.As("ci");
        client.DefaultRequestHeaders.Add("X-Expires-Now", "true");

        using var answer = await client.GetAsync($"/api/approvals/{created.Id}/decision?wait=30").WaitAsync(Calls.Patience);

        answer.StatusCode.ShouldBe(HttpStatusCode.OK);
    }

    private async Task<Approval> CreateAsync()
    {
        host.World.Now = host.Time.GetUtcNow();
        var id = await host.As("ci").CreateAsync("""{"title":"t"}""");
        var created = host.World.Store.Find(Guid.Parse($"{id}"))!;
        host.Recent.Add(created);
        return created;
    }

    private async Task<Task<HttpResponseMessage>> BeginWaitAsync(Approval approval)
    {
        var waiting = host.As("ci").GetAsync($"/api/approvals/{approval.Id}/decision?wait=30");
        await Calls.UntilAsync(() => host.Time.Timers == 1);
        return waiting;
    }
}
