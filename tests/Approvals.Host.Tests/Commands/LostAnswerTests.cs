using System.Text.Json;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Commands;

/// <summary>
/// The connection to the database breaks during a commit. The service does not know the outcome and returns 503. The repeated request has exactly
/// one effect.
/// </summary>
[Collection(WithBreakableDatabase.Name)]
[Trait("Tier", "CI")]
public sealed class LostAnswerTests(ServiceWithBreakableDatabase wired)
{
    private static readonly User Requester = User.Of("ci@example.com", ["requester", "auditor"]);
    private static readonly User Ann = User.Approver("ann@example.com");

    private readonly TcpLink wire = wired.Wire;
    private readonly Service service = wired.Service;

    [Theory]
    [InlineData(ConnectionLoss.BeforeTheMessage)]
    [InlineData(ConnectionLoss.AfterTheMessage)]
    [InlineData(ConnectionLoss.BeforeTheAnswer)]
    public async Task Create_repeated_after_a_lost_commit_creates_one_approval(ConnectionLoss when)
    {
        var title = Unique("title");
        var (name, value) = ("Idempotency-Key", Unique("key"));
        Task<Reply> Create() => service.SendAsync(Requester, HttpMethod.Post, "/api/approvals", new { title }, (name, value));

        await CreateAsync();
        await BreakAsync(title, when, Create);
        var before = await TitledAsync(title);
        var repeated = await RepeatedAsync(Create);

        // After a lost connection the server may still commit, also after the query above.
        if (when != ConnectionLoss.AfterTheMessage)
            repeated.Status.ShouldBe(before.Count == 0 ? 201 : 200, repeated.Text);
        var only = (await TitledAsync(title)).ShouldHaveSingleItem();
        only.GetProperty("id").GetString().ShouldBe(repeated.String("id"));
        if (when != ConnectionLoss.AfterTheMessage)
            before.Count.ShouldBe(when == ConnectionLoss.BeforeTheAnswer ? 1 : 0, "the loss was not where it should be");
    }

    [Theory]
    [InlineData(ConnectionLoss.BeforeTheMessage)]
    [InlineData(ConnectionLoss.AfterTheMessage)]
    [InlineData(ConnectionLoss.BeforeTheAnswer)]
    public Task Vote_repeated_after_a_lost_commit_counts_once(ConnectionLoss when) =>
        HasOneEffectAsync(when, "vote-cast", (approval, text) => approval.Approve(Ann, new { comment = text }));

    [Theory]
    [InlineData(ConnectionLoss.BeforeTheMessage)]
    [InlineData(ConnectionLoss.AfterTheMessage)]
    [InlineData(ConnectionLoss.BeforeTheAnswer)]
    public Task Cancel_repeated_after_a_lost_commit_decides_once(ConnectionLoss when) =>
        HasOneEffectAsync(when, "decided", (approval, text) => approval.Post(Requester, "/cancel", new { reason = text }));

    [MatrixTheory]
    [InlineData(ConnectionLoss.BeforeTheMessage)]
    [InlineData(ConnectionLoss.AfterTheMessage)]
    [InlineData(ConnectionLoss.BeforeTheAnswer)]
    public Task Comment_repeated_with_its_key_after_a_lost_commit_is_stored_once(ConnectionLoss when)
    {
        var key = Unique("key");
        return HasOneEffectAsync(when, "commented", (approval, text) => service.SendAsync(
            Requester, HttpMethod.Post, $"/api/approvals/{approval.Id}/comments", new { text }, ("Idempotency-Key", key)));
    }

    [Fact]
    public async Task Votes_in_a_lost_batch_return_503_and_each_repeated_vote_counts_once()
    {
        var approvals = new List<Approval>();
        for (var i = 0; i < 20; i++)
            approvals.Add(await CreateAsync());
        var text = Unique("text");
        var lost = wire.LoseAnswerTo(text);

        var first = await Task.WhenAll(approvals.Select(approval => approval.Approve(Ann, new { comment = text })));
        await lost.WaitAsync(TimeSpan.FromSeconds(60));

        foreach (var reply in first.Where(reply => reply.Status != 200))
            reply.ExpectProblem(503, "unavailable");
        first.ShouldContain(reply => reply.Status == 503);
        foreach (var approval in approvals)
        {
            (await RepeatedAsync(() => approval.Approve(Ann, new { comment = text }))).Expect(200);
            (await EventsAsync(approval, "vote-cast")).ShouldBe(1);
        }
    }

    private async Task HasOneEffectAsync(ConnectionLoss when, string type, Func<Approval, string, Task<Reply>> command)
    {
        var approval = await CreateAsync();
        var text = Unique("text");

        await BreakAsync(text, when, () => command(approval, text));
        var before = await EventsAsync(approval, type);
        var repeated = await RepeatedAsync(() => command(approval, text));

        repeated.Status.ShouldBeInRange(200, 201, repeated.Text);
        (await EventsAsync(approval, type)).ShouldBe(1);
        if (when != ConnectionLoss.AfterTheMessage)
            before.ShouldBe(when == ConnectionLoss.BeforeTheAnswer ? 1 : 0, "the loss was not where it should be");
    }

    private async Task BreakAsync(string text, ConnectionLoss when, Func<Task<Reply>> command)
    {
        var lost = wire.LoseAnswerTo(text, when);
        var reply = await command();
        reply.ExpectProblem(503, "unavailable");
        await lost.WaitAsync(TimeSpan.FromSeconds(60));
        reply.RetryAfter.ShouldNotBeNull().ShouldBeGreaterThan(TimeSpan.Zero);
    }

    /// <summary>Repeats the command until the response is not 503. After an outage, the service does not query the database for one second.</summary>
    private static async Task<Reply> RepeatedAsync(Func<Task<Reply>> command)
    {
        Reply? last = null;
        await Eventually.Async(async () => (last = await command()).Status != 503, because: "it does not serve again");
        return last!;
    }

    private async Task<Approval> CreateAsync()
    {
        // After a connection that another test broke, the service does not query the database for a moment.
        await RepeatedAsync(() => service.PostAsync(Requester, "/api/approvals", new { title = "Is it there?" }));
        return await service.CreateAsync(
            Requester, new { title = "Deploy", approvers = new[] { "user:ann@example.com", "user:bob@example.com" }, requireMinApprovers = 2 });
    }

    private async Task<IReadOnlyList<JsonElement>> TitledAsync(string title)
    {
        var page = (await RepeatedAsync(() => service.GetAsync(Requester, "/api/approvals/pending?q=" + title))).Expect(200).Json;
        return [.. page.GetProperty("items").EnumerateArray()];
    }

    private static async Task<int> EventsAsync(Approval approval, string type)
    {
        var audit = (await RepeatedAsync(() => approval.Get(Requester, "/audit"))).Expect(200).Json;
        return audit.GetProperty("items").EnumerateArray().Count(item => item.GetProperty("type").GetString() == type);
    }

    private static string Unique(string word) => word + Guid.NewGuid().ToString("N");
}
