using Approvals.Host.Tests.Accounts;
using Approvals.Testing;

namespace Approvals.Host.Tests.Starting;

/// <summary>SQLite takes its time from the server, so a test can set the database's clock back.</summary>
[Trait("Tier", "CI")]
public sealed class OrderClockTests
{
    private static readonly object Always = new { path = "", op = "exists" };

    [Fact]
    public async Task Later_request_is_the_newer_one_after_the_clock_is_set_back()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var rita = await site.JoinAsync("rita@example.com", ["requester"]);
        using var ann = await site.JoinAsync("ann@example.com");
        site.Host.AdvanceClock(TimeSpan.FromMinutes(10));
        (await StartAsync(await AskAsync(Always))).ShouldBe(200);
        (await StartAsync(await AskAsync(Always))).ShouldBe(200);
        var unused = await AskAsync(Always);
        var pending = await AskAsync(autoApprove: null);

        site.Host.AdvanceClock(TimeSpan.Zero);

        (await StartAsync(await AskAsync(Always))).ShouldBe(200);
        (await StartAsync(await AskAsync(Always))).ShouldBe(200);
        (await StartAsync(unused)).ShouldBe(409);
        await Eventually.Async(async () => (await rita.GetAsync(pending)).Json.GetProperty("status").GetString() == "cancelled");

        async Task<string> AskAsync(object? autoApprove)
        {
            var body = new { title = "Deploy", concurrency = "production", autoApprove };
            return "/api/approvals/" + (await rita.CallAsync(HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("id").GetString();
        }

        async Task<int> StartAsync(string path) => (await rita.CallAsync(HttpMethod.Post, path + "/start")).Status;
    }
}
