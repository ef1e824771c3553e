using Approvals.Application.AdminLog;
using Approvals.Application.Protection;
using Approvals.Channels.Email;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Protection;

[Trait("Tier", "CI")]
public sealed class ProtectedLinkTests
{
    [Fact]
    public async Task With_two_person_administration_and_email_an_operator_never_sees_a_link()
    {
        var check = new SwitchedCalls();
        await using var site = new LocalSite(BrowserTestHost.StartIn(
            "Production",
            services => services.AddSingleton<IProtectedCalls>(check).AddSingleton<IMailTransport>(new Mailbox()),
            [("PublicUrl", LocalSite.PublicUrl), ("Channels:Email:Host", "127.0.0.1")]));
        using var browser = await site.JoinAsync("root@example.com", ["operator"]);
        (await site.JoinAsync("bob@example.com")).Dispose();
        check.IsEnabled = true;

        var invited = await InviteAsync("ann@example.com");
        var page = await LocalSite.SubmitAsync(browser, "/people/invite", ("name", "eve@example.com"), ("send", "false"));
        var reset = await LocalSite.SubmitAsync(browser, "/people/reset", ("name", "bob@example.com"), ("send", "false"));

        invited.Status.ShouldBe(201, invited.Text);
        invited.Text.ShouldNotContain("/invite/");
        page.Header("Location").ShouldEndWith("done=emailed");
        reset.Header("Location").ShouldEndWith("done=emailed");
        (await InviteAsync("no-address")).Status.ShouldBe(400);
        (await LocalSite.SubmitAsync(browser, "/people/invite", ("name", "no-address"), ("send", "false"))).Status.ShouldBe(422);
        (await site.SqlAsync("SELECT count(*) FROM invitations WHERE person_id IS NOT NULL AND NOT is_emailed")).ShouldBe(0L);
        (await site.SqlAsync("SELECT count(*) FROM admin_log WHERE payload ->> '$.after.link' = 'emailed'")).ShouldBe(3L);
        (await browser.GetAsync("/people/invite")).Text.ShouldNotContain("name=\"send\"");
        (await browser.GetAsync("/people/reset?name=bob@example.com")).Text.ShouldNotContain("Copy the link yourself");

        Task<BrowserResponse> InviteAsync(string name) =>
            site.CallAsync(LocalSite.Operator, HttpMethod.Post, "/api/invitations", new { name, send = false });
    }

    /// <summary>Treats every call as approved.</summary>
    private sealed class SwitchedCalls : IProtectedCalls
    {
        public bool IsEnabled { get; set; }

        public Task<T> RunAsync<T>(Caller caller, ProtectedCall call, Func<AdminCall, Task<T>> write, CancellationToken token) =>
            write(AdminCall.Of(caller));

        public Task<Guid?> AuthorizeAsync(Caller caller, ProtectedCall call, AdminChange change, CancellationToken cancellationToken) =>
            throw new NotSupportedException();
    }
}
