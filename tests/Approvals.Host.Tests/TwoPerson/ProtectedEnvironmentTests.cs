using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.TwoPerson.AdminSite;

namespace Approvals.Host.Tests.TwoPerson;

[Collection(WithAdminSite.Name)]
[Trait("Tier", "CI")]
public sealed class ProtectedEnvironmentTests(AdminSite admin)
{
    private static readonly string Ci = Tokens.Create("ci", ["requester"], []);

    [Fact]
    public async Task Approved_change_of_the_environment_cannot_be_applied_during_a_run()
    {
        await admin.ApproveAndApplyAsync(await PutAsync("staging"));
        var change = await admin.ApproveAsync(RequestOf(await PutAsync("production")));
        var created = await admin.PostAsync(Ci, "/api/approvals", new { policy = "deploy", service = "shop" });
        var run = await admin.ApproveAsync($"/api/approvals/{created.Json.GetProperty("id")}", Olga);
        (await admin.PostAsync(Ci, run + "/start", new { reportsResult = true })).Status.ShouldBe(200);

        var refused = await admin.PostAsync(Olga, change + "/apply");

        (refused.Status, refused.Json.GetProperty("code").GetString()).ShouldBe((409, "change-refused"));
        (await admin.PostAsync(Ci, run + "/result", new { outcome = "succeeded" })).Status.ShouldBe(200);
        (await admin.PostAsync(Olga, change + "/apply")).Status.ShouldBe(200);
    }

    private Task<BrowserResponse> PutAsync(string environment) => admin.Site.CallAsync(
        Olga, HttpMethod.Put, "/api/policies/deploy", new { environment, approvers = (string[])["user:olga@example.com"] });
}
