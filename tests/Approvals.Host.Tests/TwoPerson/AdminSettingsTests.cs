using Approvals.Application.TwoPerson;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using static Approvals.Host.Tests.TwoPerson.AdminSite;

namespace Approvals.Host.Tests.TwoPerson;

public sealed class AdminSettingsTests
{
    private const string Approvers = "Approvals:Admin:Approvers";

    [Theory]
    [InlineData("service:bot", "MinApprovers", "1", "a user or a group")]
    [InlineData("user:ann", "MinApprovers", "2", "Approvers lists only 1")]
    [InlineData("user:ann", "MinApprovers", "0", "an integer from 1")]
    [InlineData("user:ann", "Timeout", "0", "greater than 0")]
    public void Invalid_settings_prevent_startup(string approvers, string key, string value, string error) =>
        Settings.Faults((Approvers, approvers), ("Approvals:Admin:" + key, value)).ShouldHaveSingleItem().ShouldContain(error);

    [Fact]
    public void Settings_without_approvers_cause_a_warning() =>
        Settings.Read(("Approvals:Admin:MinApprovers", "2")).OtherWarnings().ShouldHaveSingleItem().ShouldContain("is off");

    [Fact]
    public void Order_of_approvers_does_not_make_nodes_disagree() =>
        Settings.Read((Approvers, "user:ann,group:ops")).Approvals.Admin.Digest
            .ShouldBe(Settings.Read((Approvers, "group:ops,user:ann")).Approvals.Admin.Digest);

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Small_installation_is_warned_about_and_an_expired_approval_leads_to_a_new_request()
    {
        var options = new TwoPersonOptions { Approvers = [Principal.User("omar@example.com")], ValidFor = TimeSpan.FromMilliseconds(1) };
        await using var site = new LocalSite(
            BrowserTestHost.StartIn("Production", services => services.AddSingleton(options), [(Approvers, "user:omar@example.com")]));
        await Eventually.Async(() => site.Host.Log.Any(line => line.Contains("links cannot be emailed", StringComparison.Ordinal)));

        var alone = await InviteAsync(Omar);
        alone.Status.ShouldBe(403);
        alone.Text.ShouldContain("lists too few");

        var refusal = await InviteAsync(Olga);
        var request = RequestOf(refusal);
        refusal.Text.ShouldContain("will be able to sign in as");
        (await site.CallAsync(Omar, HttpMethod.Post, request + "/approve")).Status.ShouldBe(200);
        await Eventually.Async(async () =>
            (await site.CallAsync(Omar, HttpMethod.Get, request)).Json.GetProperty("effectiveStatus").GetString() == "expired");
        RequestOf(await InviteAsync(Olga)).ShouldNotBe(request);

        Task<BrowserResponse> InviteAsync(string token) => site.CallAsync(token, HttpMethod.Post, "/api/invitations", new { name = "ann" });
    }
}
