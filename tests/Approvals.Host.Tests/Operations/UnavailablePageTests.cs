using System.Net;
using System.Text.RegularExpressions;
using Approvals.Application.Access;
using Approvals.Application.Journal;
using Approvals.Application.Sessions;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Approvals.Host.Tests.Operations;

/// <summary>What a browser gets while the database is being prepared, or is unavailable.</summary>
[Trait("Tier", "CI")]
public sealed partial class UnavailablePageTests
{
    private const string Secret = "db.internal.example.com";

    private static readonly (string, string) Html = ("Accept", "text/html");

    [Theory]
    [InlineData("")]
    [InlineData("/tools/approvals")]
    public async Task Page_shows_each_step_of_the_upgrade_and_reloads_until_the_node_is_ready(string root)
    {
        var upgrade = new SlowUpgrade();
        await using var service = Start(upgrade, ("PublicUrl", "http://localhost" + root));
        using var browser = new BrowserClient(service.Server.CreateClient());
        var report = await upgrade.Begun.Task.WaitAsync(Eventually.DefaultDeadline);

        foreach (var count in new[] { 250, 500 })
        {
            report(count, "of 900 requests filled");
            var page = await browser.GetAsync(root + "/history", Html);
            page.Status.ShouldBe(503);
            page.VisibleText().ShouldContain($"{count} of 900 requests filled");
            (page.Header("Retry-After"), page.Header("Refresh"), page.Header("Cache-Control")).ShouldBe(("2", "5", "no-store"));
            await ShouldServeLinksAsync(browser, page);
        }

        upgrade.Ended.SetResult();
        await Eventually.Async(async () => (await browser.GetAsync(root + "/sign-in", Html)).Status == 200);
    }

    [Fact]
    public async Task Form_is_not_reloaded_and_programs_get_a_problem()
    {
        await using var service = Start(new SlowUpgrade());
        using var browser = new BrowserClient(service.Server.CreateClient());

        var form = await browser.PostFormAsync("/sign-in", [("name", "ann")], Html);

        (form.Status, form.Header("Refresh")).ShouldBe((503, null));
        form.VisibleText().ShouldContain("Nothing was submitted");
        foreach (var problem in new[] { await browser.GetAsync("/api/approvals/pending", Html), await browser.GetAsync("/history") })
        {
            (problem.Status, problem.Header("Retry-After")).ShouldBe((503, "2"));
            problem.Json.GetProperty("code").GetString().ShouldBe("unavailable");
        }
    }

    [Fact]
    public async Task Page_says_that_the_node_waits_for_its_database_but_not_why()
    {
        var upgrade = new SlowUpgrade();
        upgrade.Ended.SetException(new JournalUnavailableException(Secret));
        await using var service = Start(upgrade);
        using var browser = new BrowserClient(service.Server.CreateClient());

        await Eventually.Async(async () =>
        {
            var page = await browser.GetAsync("/", Html);
            page.Text.ShouldNotContain(Secret);
            return page.Text.Contains("Waiting for the database", StringComparison.Ordinal);
        });
    }

    [Fact]
    public async Task Session_that_cannot_be_read_gets_an_error_page_with_its_files_and_the_manual()
    {
        await using var site = BrowserTestHost.StartWith(services => services.AddSingleton<ISessionStore, UnreadableSessions>());
        using var ann = site.Visitor();
        (await ann.SignInAsync("ann")).Status.ShouldBe(303);

        var page = await ann.GetAsync("/history", Html);

        (page.Status, page.Header("Retry-After")).ShouldBe((503, "2"));
        page.VisibleText().ShouldContain("Service temporarily unavailable");
        page.Text.ShouldNotContain(Secret);
        await ShouldServeLinksAsync(ann, page);
        (await ann.GetAsync("/api/approvals/pending", Html)).Json.GetProperty("code").GetString().ShouldBe("unavailable");
    }

    private static Service Start(SlowUpgrade upgrade, params (string, string)[] settings) => new("sqlite", null, settings)
    {
        ChangeServices = services => services.Replace(ServiceDescriptor.Singleton<ISchema>(upgrade)),
    };

    private static async Task ShouldServeLinksAsync(BrowserClient browser, BrowserResponse page)
    {
        var urls = FileOrManual().Matches(page.Text).Select(link => WebUtility.HtmlDecode(link.Groups["url"].Value)).ToList();
        urls.ShouldContain(url => url.EndsWith(".css", StringComparison.Ordinal));
        urls.ShouldContain(url => url.Contains("/docs/guide/", StringComparison.Ordinal));
        foreach (var url in urls)
            (await browser.GetAsync(url)).Status.ShouldBe(200, url);
    }

    [GeneratedRegex("(href|src)=\"(?<url>[^\"]*/(assets|docs)/[^\"#]+)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex FileOrManual();

    /// <summary>The first attempt fails, so that the server listens without waiting for it. The database itself works.</summary>
    private sealed class SlowUpgrade : ISchema
    {
        private static readonly SchemaDifference None = new([], []);

        private int attempts;

        public TaskCompletionSource<Action<long, string>> Begun { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public TaskCompletionSource Ended { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public async Task<SchemaDifference> PrepareAsync(CancellationToken cancellationToken, Action<long, string>? progress = null)
        {
            if (attempts++ == 0)
                throw new JournalUnavailableException(Secret);
            Begun.TrySetResult(progress!);
            await Ended.Task.WaitAsync(cancellationToken);
            return None;
        }

        public Task<SchemaDifference> CompareAsync(CancellationToken cancellationToken) => Task.FromResult(None);

        public Task<IReadOnlyList<string>> RevertAsync(int version, bool allowDataLoss, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<IReadOnlyList<string>> OutdatedIndexesAsync(CancellationToken cancellationToken) =>
            Task.FromResult<IReadOnlyList<string>>([]);
    }

    /// <summary>The database fails after the sign-in.</summary>
    private sealed class UnreadableSessions : ISessionStore
    {
        public Task PutAsync(
            Guid session, string personDigest, string ticket, DateTimeOffset expires, CancellationToken cancellationToken) =>
            Task.CompletedTask;

        public Task RenewAsync(Guid session, string ticket, DateTimeOffset expires, CancellationToken cancellationToken) =>
            throw new JournalUnavailableException(Secret);

        public Task<Versioned<SessionState>> LoadAsync(Guid session, CancellationToken cancellationToken) =>
            throw new JournalUnavailableException(Secret);

        public Task<IReadOnlyList<StoredSession>> OfPersonAsync(string personDigest, CancellationToken cancellationToken) =>
            throw new JournalUnavailableException(Secret);

        public Task MarkUsedAsync(Guid session, CancellationToken cancellationToken) => throw new JournalUnavailableException(Secret);
    }
}
