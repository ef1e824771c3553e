using Approvals.Testing;

namespace Approvals.Ui.Tests.Support;

/// <summary>A site on which every email fails, because no group has an address and nothing listens on the mail port.</summary>
public sealed class RoleTestSite : BrowserTestSite
{
    protected override async Task<(string Key, string Value)[]> NewDatabaseAsync() =>
    [
        .. await base.NewDatabaseAsync(),
        ("Channels__Default", "in-app"),
        ("Channels__Email__Host", "127.0.0.1"), ("Channels__Email__Port", $"{Ports.Free()}"), ("Channels__Email__FromEmail", "approvals@example.com"), ("Channels__Email__Security", "none"),
        ("PublicUrl", "http://127.0.0.1"),
    ];
}
