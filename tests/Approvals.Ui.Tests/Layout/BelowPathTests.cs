using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;
using Proxy = Approvals.Ui.Tests.Support.Proxy;

namespace Approvals.Ui.Tests.Layout;

/// <summary>The service in a browser, behind a proxy that forwards only one path of its host to the service.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class BelowPathTests(SqliteTestSite site, BelowPathTests.Shared below) : IClassFixture<BelowPathTests.Shared>
{
    /// <summary>Has two segments, and begins like the addresses of approvals.</summary>
    private const string Base = "/approvals/gate";

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Pages_below_a_base_path_send_no_request_outside_this_path(bool strips)
    {
        var root = below.Root;
        await using var proxy = new Proxy(below.Port, Base, strips, below.Node.Port);
        await Proxy.ListensAsync(below.Port);
        var title = $"Base {(strips ? "taken away" : "left")}";
        await site.AskAsync(new { title, approvers = new[] { "user:pam@example.com" } }, node: below.Node);
        await using var pam = await Person.SignInAsync(site, "pam@example.com", url: root, path: null);
        var asked = new List<string>();
        pam.Page.Request += (_, request) => asked.Add(request.Url);
        pam.Page.WebSocket += (_, socket) => asked.Add(socket.Url.Replace("ws://", "http://", StringComparison.Ordinal));
        await pam.OpenAsync("/");
        await pam.WaitForStreamAsync();
        await pam.Card(title).GetByRole(AriaRole.Link).First.ClickAsync();
        await Expect(pam.Title).ToHaveTextAsync(title);
        await pam.ApproveAsync();
        await Expect(pam.Card(title)).ToHaveAttributeAsync("data-status", "approved");
        await pam.Page.GetByRole(AriaRole.Navigation, new() { Name = "Main" }).GetByRole(AriaRole.Link, new() { Name = "History" }).ClickAsync();
        await Expect(pam.Page).ToHaveURLAsync(root + "/history");
        await pam.Page.GetByRole(AriaRole.Link, new() { Name = title }).First.ClickAsync();
        await Expect(pam.Title).ToHaveTextAsync(title);
        await pam.OpenAsync("/settings");
        await pam.Page.Locator("details.user > summary").ClickAsync();
        await pam.Button("Sign out").ClickAsync();
        await Expect(pam.Page).ToHaveURLAsync(root + "/sign-in");
        await pam.OpenAsync("/");
        pam.Page.Url.ShouldStartWith(root + "/sign-in?returnUrl=");
        asked.ShouldNotBeEmpty();
        asked.ShouldContain(url => url.StartsWith(root + "/api/stream", StringComparison.Ordinal));
        asked.Where(url => !url.StartsWith(root + "/", StringComparison.Ordinal)).ShouldBeEmpty();
        pam.Complaints.ShouldBeEmpty();
    }

    /// <summary>A node for both proxies, which use the same port one after the other.</summary>
    public sealed class Shared(SqliteTestSite site) : IAsyncLifetime
    {
        internal int Port { get; } = Ports.Free();

        internal string Root => $"http://127.0.0.1:{Port}{Base}";

        internal ServerProcess Node { get; private set; } = null!;

        /// <summary>The node has a database of its own, because only one node can use an SQLite file.</summary>
        public async Task InitializeAsync() =>
            Node = await site.StartNodeAsync(("PublicUrl", Root + "/"), ("Database__ConnectionString", "Data Source=below.db"));

        public async Task DisposeAsync() => await Node.DisposeAsync();
    }
}
