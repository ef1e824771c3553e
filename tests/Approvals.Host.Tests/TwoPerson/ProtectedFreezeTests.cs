using Approvals.Testing;
using static Approvals.Host.Tests.TwoPerson.AdminSite;

namespace Approvals.Host.Tests.TwoPerson;

[Trait("Tier", "CI")]
public sealed class ProtectedFreezeTests(AdminSite admin) : IClassFixture<AdminSite>
{
    private static readonly string Ci = Tokens.Create("ci", ["requester"], []);
    private static readonly object Reason = new { reason = "Incident" };

    [Fact]
    public async Task Freeze_starts_at_once_but_an_exemption_and_a_lift_need_a_second_person()
    {
        var hotfix = await admin.ApproveAsync(await AskAsync(), Olga);
        var other = await admin.ApproveAsync(await AskAsync(), Olga);
        var freeze = "/api/freezes/" + (await admin.PostAsync(Olga, "/api/freezes", Reason)).Json.GetProperty("id").GetString();
        var exemption = await admin.PostAsync(Olga, hotfix + "/exempt", Reason);
        var lift = await admin.Site.CallAsync(Olga, HttpMethod.Delete, freeze);

        // Once the server has cancelled this later proposal, it has also looked at the one whose target is a frozen approval.
        var stale = await AskAsync();
        var obsolete = RequestOf(await admin.PostAsync(Olga, stale + "/exempt", Reason));
        (await admin.PostAsync(Ci, stale + "/cancel")).Status.ShouldBe(200);
        await Eventually.Async(async () => await StatusOfAsync(obsolete) == "cancelled");

        (await StatusOfAsync(hotfix)).ShouldBe("pending");
        await admin.ApproveAndApplyAsync(exemption);
        (await StatusOfAsync(hotfix), await StatusOfAsync(other)).ShouldBe(("approved", "pending"));
        (await admin.ReadAsync(RequestOf(lift))).GetProperty("title").GetString().ShouldBe("Lift the freeze: Incident");
        await admin.ApproveAndApplyAsync(lift);
        (await StatusOfAsync(other)).ShouldBe("approved");
    }

    [Fact]
    public async Task Schedule_applies_immediately_but_its_removal_needs_a_second_person()
    {
        object[] weekly = [TestFreezes.SpanAround(TimeProvider.System.GetUtcNow())];
        var approval = await admin.ApproveAsync(await AskAsync(), Olga);
        var created = await admin.PostAsync(Olga, "/api/freeze-schedules", new { reason = "Weekend", timeZone = "UTC", weekly });
        var removal = await admin.Site.CallAsync(Olga, HttpMethod.Delete, $"/api/freeze-schedules/{created.Json.GetProperty("id")}");

        (await StatusOfAsync(approval)).ShouldBe("pending");
        (await admin.ReadAsync(RequestOf(removal))).GetProperty("title").GetString().ShouldBe("Remove the freeze schedule: Weekend");
        await admin.ApproveAndApplyAsync(removal);
        (await StatusOfAsync(approval)).ShouldBe("approved");
    }

    private async Task<string> AskAsync() =>
        "/api/approvals/" + (await admin.PostAsync(Ci, "/api/approvals", new { title = "Deploy" })).Json.GetProperty("id").GetString();

    private async Task<string?> StatusOfAsync(string path) => (await admin.ReadAsync(path)).GetProperty("effectiveStatus").GetString();
}
