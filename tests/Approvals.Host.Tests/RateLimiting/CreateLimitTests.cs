using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.RateLimiting;

/// <summary>The limit of creates for each requester, which all nodes share.</summary>
[Trait("Tier", "CI")]
public sealed class CreateLimitTests
{
    private const int Most = 5;

    private static readonly User Ci = User.Of("ci", ["requester"]);

    [Fact]
    public async Task Creates_on_one_node_count_on_the_other()
    {
        var connectionString = await PreparedDatabase.OnPostgresAsync();
        (string, string) limit = ("RateLimits:CreatesPerMinute", Most.ToString(System.Globalization.CultureInfo.InvariantCulture));
        await using var one = new Service("postgres", connectionString, limit);
        await using var two = new Service("postgres", connectionString, limit);
        for (var i = 0; i < Most; i++)
            await one.CreateAsync(Ci, new { title = "Deploy" });

        var refused = await two.PostAsync(Ci, "/api/approvals", new { title = "Deploy" });
        refused.Status.ShouldBe(429, refused.Text);
        refused.RetryAfter.ShouldNotBeNull().TotalSeconds.ShouldBeInRange(1, 60);
        await two.CreateAsync(User.Of("other", ["requester"]), new { title = "Deploy" });
    }
}
