using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Approvals.Host.Tests.Freezes;

[Trait("Tier", "CI")]
public sealed class ScheduleDowntimeTests : IDisposable
{
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ci = User.Of("ci@company.com", ["requester"]);
    private static readonly User Ann = User.Approver("ann@company.com");

    private readonly string folder = Directory.CreateTempSubdirectory("approvals-downtime-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task Server_that_was_down_for_three_months_releases_nothing_during_the_current_freeze()
    {
        var database = PreparedDatabase.OnSqlite(folder);
        var (earlier, held, uncovered) = await RunUntilShutdownAsync(database);
        await MoveFreezesIntoThePastAsync(database, TimeSpan.FromDays(13 * 7));

        await using var restarted = new Service("sqlite", database);

        (await restarted.GetAsync(Ci, $"/api/approvals/{earlier}/gate")).Expect(409).Text.ShouldContain("frozen");
        // This request's freeze has ended too, so its release shows that the server has scanned the held requests.
        (await new Approval(restarted, uncovered).Decided(Ci)).Cause.ShouldBe("votes");
        var request = await restarted.GetAsync(Ci, $"/api/approvals/{held}");
        request.String("status").ShouldBe("pending");
        request.Json.GetProperty("hold").GetProperty("reason").GetString().ShouldBe("Weekend");
    }

    private static async Task<(string Earlier, string Held, string Uncovered)> RunUntilShutdownAsync(string database)
    {
        await using var service = new Service("sqlite", database);
        var now = TimeProvider.System.GetUtcNow();
        var rules = new { requesters = (string[])["user:ci@company.com"], approvers = (string[])["user:ann@company.com"] };
        foreach (var policy in (string[])["deploy", "docs"])
            (await service.SendAsync(Root, HttpMethod.Put, "/api/policies/" + policy, rules)).Expect(201);
        var earlier = await ApproveAsync("deploy");
        object[] weekly = [TestFreezes.SpanAround(now)];
        var schedule = new { reason = "Weekend", policies = (string[])["deploy"], timeZone = "UTC", weekly };
        (await service.PostAsync(Root, "/api/freeze-schedules", schedule)).Expect(201);
        var incident = new { reason = "Incident", policies = (string[])["docs"], until = now.AddDays(1) };
        (await service.PostAsync(Root, "/api/freezes", incident)).Expect(201);
        return (earlier, await ApproveAsync("deploy"), await ApproveAsync("docs"));

        async Task<string> ApproveAsync(string policy)
        {
            var request = await service.CreateAsync(Ci, new { title = "Deploy", policy });
            (await request.Approve(Ann)).Expect(200);
            return request.Id;
        }
    }

    /// <summary>The IDs change too, because an occurrence's ID depends on its date.</summary>
    private static async Task MoveFreezesIntoThePastAsync(string database, TimeSpan by)
    {
        await using var connection = new SqliteConnection(database + ";Pooling=False");
        await connection.ExecuteAsync(
            """
            UPDATE freezes SET id = '00000000' || substr(id, 9),
              created_at = created_at - @ms, starts_at = starts_at - @ms, ends_at = ends_at - @ms
            """,
            new { ms = (long)by.TotalMilliseconds });
    }
}
