using Approvals.Application.Accounts;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.TwoPerson;

/// <summary>A server with email and two-person administration, whose first accounts are created by the server command.</summary>
internal sealed class LocalTeam(LocalSite site, Mailbox mailbox) : IAsyncDisposable
{
    private readonly List<BrowserClient> browsers = [];

    public LocalSite Site => site;

    public Mailbox Mailbox => mailbox;

    public static async Task<LocalTeam> StartAsync(string provider, string adminApprovers)
    {
        var mailbox = new Mailbox();
        return new(await LocalSite.StartAsync(provider, mailbox, ("Approvals:Admin:Approvers", adminApprovers)), mailbox);
    }

    /// <returns>The signed-in browser.</returns>
    public async Task<BrowserClient> JoinAsync(string name, Roles roles, params string[] groups)
    {
        var spec = new InvitationSpec(Principal.User($"{name}@example.com"), roles, [.. groups.Select(Principal.Group)]);
        var link = await site.Invitations.IssueAsServerAsync(spec, default);
        browsers.Add(site.Host.Visitor());
        (await LocalSite.SubmitAsync(browsers[^1], link!.Path, ("password", LocalSite.Password))).Status.ShouldBe(303);
        return browsers[^1];
    }

    public async ValueTask DisposeAsync()
    {
        browsers.ForEach(browser => browser.Dispose());
        await site.DisposeAsync();
    }
}
