using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using static Approvals.Host.Tests.Evidence.EvidenceSite;

namespace Approvals.Host.Tests.Evidence;

/// <summary>Two parties to a request that lead to one person are an exception. The server has email, so no link has to be seen.</summary>
[Trait("Tier", "CI")]
public sealed class SamePersonTests(SharedMailboxSite server) : IClassFixture<SharedMailboxSite>, IAsyncLifetime
{
    private static readonly string Olga = TokenOf("olga", "operator", "approver");
    private static readonly string Rita = TokenOf("rita", "requester");

    private readonly EvidenceSite site = new();
    private readonly string oneName = Unique.Name("one");
    private readonly string twoName = Unique.Name("two");

    public async Task InitializeAsync() => site.Site = await server.OnAsync("sqlite");

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Operator_and_their_own_key_meet_a_quorum()
    {
        var key = await site.CreateKeyAsync(Olga, "bot", "approver");
        var id = await AskAsync("user:olga@example.com", "service:bot");
        await site.PostAsync(key, $"/api/approvals/{id}/approve");
        await site.PostAsync(Olga, $"/api/approvals/{id}/approve");

        (await site.ExceptionsAsync(id, "actor", "relation", "details"))
            .ShouldBe(["same-person | user:olga@example.com | voter | user:olga@example.com created or owns a key of service:bot"]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Accounts_lead_to_the_operator_until_they_use_an_emailed_link(bool isForgotten)
    {
        using var one = await site.JoinAsync(Olga, oneName, ["approver"]);
        using var two = await site.JoinAsync(Olga, twoName, ["approver"]);
        var first = await ApproveAsync(one, two);
        using var owner = site.Site.Host.Visitor();
        if (isForgotten)
            await LocalSite.ForgotAsync(owner, $"{twoName}@example.com");
        else
            await site.PostAsync(Olga, "/api/invitations", new { name = $"{twoName}@example.com", send = true });
        var link = Mailbox.LinkIn(await server.Mailbox.NextToAsync($"{twoName}@example.com")).AbsolutePath;
        (await LocalSite.SubmitAsync(owner, link, ("password", LocalSite.OtherPassword))).Status.ShouldBe(303);

        var second = await ApproveAsync(one, owner);

        (await site.ExceptionsAsync(first, "actor", "voter"))
            .ShouldBe([$"same-person | user:olga@example.com | user:{twoName}@example.com"]);
        (await site.ExceptionsAsync(second)).ShouldBeEmpty();
        (await site.TextAsync("summary.html")).ShouldNotContain("had no email");
    }

    [Fact]
    public async Task Accounts_of_two_operators_are_two_people()
    {
        using var one = await site.JoinAsync(Olga, oneName, ["approver"]);
        using var two = await site.JoinAsync(TokenOf("otto", "operator"), twoName, ["approver"]);

        (await site.ExceptionsAsync(await ApproveAsync(one, two))).ShouldBeEmpty();
    }

    private Task<string> AskAsync(params string[] approvers) =>
        site.AskAsync(Rita, new { title = "Deploy", approvers, requireMinApprovers = 2 });

    private async Task<string> ApproveAsync(params BrowserClient[] voters)
    {
        var id = await AskAsync($"user:{oneName}@example.com", $"user:{twoName}@example.com");
        foreach (var voter in voters)
            (await voter.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
        return id;
    }
}
