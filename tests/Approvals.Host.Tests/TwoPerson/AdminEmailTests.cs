using Approvals.Channels.Email;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.TwoPerson.AdminSite;

namespace Approvals.Host.Tests.TwoPerson;

/// <summary>This class has its own server, because an approver who receives many requests gets a digest instead.</summary>
[Trait("Tier", "CI")]
public sealed class AdminEmailTests(AdminSite admin) : IClassFixture<AdminSite>
{
    [Fact]
    public async Task Email_shows_the_difference_and_its_confirmation_page_offers_Approve()
    {
        await admin.ApproveAndApplyAsync(await admin.PutPolicyAsync("mailed", min: 2));

        var request = RequestOf(await admin.PutPolicyAsync("mailed", min: 1));

        Mail? Find() => admin.Mailbox.Notifications.FirstOrDefault(
            mail => mail.To == "sue@example.com" && mail.Text.Contains(request[^36..], StringComparison.Ordinal));
        await Eventually.Async(() => Find() is not null);
        var text = Find()!.Text;
        text.ShouldContain("requireMinApprovers: 2 → 1");
        var link = new Uri(text.Split('\n').Single(line => line.StartsWith("Approve: ", StringComparison.Ordinal))["Approve: ".Length..]);
        var page = await admin.Site.CallAsync(Sue, HttpMethod.Get, link.PathAndQuery);
        page.VisibleText().ShouldContain("requireMinApprovers: 2 → 1");
        page.VisibleText().ShouldNotContain("Not shown here");
        page.Text.ShouldMatch(@"<button[^>]*>(\s|<svg.*?</svg>)*Approve");
    }
}
