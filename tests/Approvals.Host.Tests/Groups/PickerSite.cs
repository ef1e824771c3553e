using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Groups;

/// <summary>A server with an operator, a requester, and two approvers who are in the group security.</summary>
public sealed class PickerSite : IAsyncLifetime
{
    internal LocalSite Site { get; private set; } = null!;

    /// <summary>An operator.</summary>
    public BrowserClient Olga { get; private set; } = null!;

    /// <summary>A requester who can read no request.</summary>
    public BrowserClient Rita { get; private set; } = null!;

    /// <summary>An approver whose full name is Ann Lee.</summary>
    public BrowserClient Ann { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        Site = await LocalSite.StartAsync("sqlite");
        Olga = await Site.JoinAsync("olga@example.com", ["operator", "requester", "approver"]);
        Rita = await Site.JoinAsync("rita@example.com", ["requester"]);
        Ann = await Site.JoinAsync("ann@example.com", ["approver", "requester"], ["security", "cn=legal,dc=example"]);
        await Site.InviteAsync("bob@example.com", ["approver"], ["security"]);
        await Site.SqlAsync(
            "UPDATE people SET display_name = 'Ann Lee' WHERE id = (SELECT person_id FROM local_accounts WHERE name LIKE 'user:ann@%')");
    }

    public async Task DisposeAsync()
    {
        Olga.Dispose();
        Rita.Dispose();
        Ann.Dispose();
        await Site.DisposeAsync();
    }
}
