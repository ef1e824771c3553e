using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Review;

[Collection(WithRequestPages.Name)]
[Trait("Tier", "CI")]
public sealed class VotingDeadlinePageTests(SharedLocalSite shared)
{
    private const string Address = "/approvals/new";

    [Fact]
    public async Task Form_says_when_voting_closes_if_that_is_before_the_start_time()
    {
        var site = await shared.OnAsync("sqlite");
        var name = Unique.Email("olga");
        using var olga = await site.JoinAsync(name, ["operator", "requester"]);
        var policy = new
        {
            requesters = (string[])["user:" + name],
            approvers = (string[])["user:ann@example.com"],
            timeoutMs = (long)TimeSpan.FromDays(4).TotalMilliseconds,
        };
        (await olga.CallAsync(HttpMethod.Put, "/api/policies/voting-deadline", policy)).Status.ShouldBe(201);

        (await PreviewAsync(olga, NoonInDays(7)))
            .ShouldMatch(@"Voting closes on .*\d\d:\d\d.*, before the start time\. The request is rejected if it still needs votes then\.");
        (await PreviewAsync(olga, NoonInDays(2))).ShouldNotContain("Voting closes");
        (await PreviewAsync(olga, "")).ShouldNotContain("Voting closes");
    }

    private static string NoonInDays(int days) =>
        FormattableString.Invariant($"{TimeProvider.System.GetUtcNow().AddDays(days):yyyy-MM-dd}T12:00");

    private static async Task<string> PreviewAsync(BrowserClient user, string start)
    {
        var preview = await user.SubmitAsync(await user.GetAsync(Address), Address, ("title", "Migrate"), ("notBefore", start));
        var text = preview.VisibleText();
        text.ShouldContain("Who will be asked");
        return text;
    }
}
