using Approvals.Application.OutOfOffice;
using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Delegations;

/// <summary>What delegates, replaced approvers and notified users read, and who holds the vote.</summary>
[Trait("Tier", "CI")]
public sealed class DelegateTests(DelegateTests.Server server) : IClassFixture<DelegateTests.Server>
{
    private static readonly string Root = LocalSite.Operator;

    private LocalSite Site => server.Site;

    [Fact]
    public async Task Replaced_approver_is_notified_and_cannot_take_the_vote_back()
    {
        using var ann = await Site.JoinAsync("ann@example.com");
        await Site.CallAsync(Root, HttpMethod.Put, "/api/policies/release", new { approvers = (string[])["user:ann@example.com"] });
        var request = await AskAsync(new { title = "Release", policy = "release" });
        await MailAsync("ann", request);

        await PostAsync(Root, request + "/replace", new { from = "user:ann@example.com", to = "user:bob@example.com" });

        const string News = "replaced the approver ann@example.com with bob@example.com";
        await MailAsync("ann", "op@example.com " + News);
        (await ann.GetAsync("/notifications")).Text.ShouldNotContain("delegated their vote");
        var page = (await ann.GetAsync(PageOf(request))).Text;
        page.ShouldContain("op@example.com replaced you with bob@example.com");
        page.ShouldNotContain("You delegated");
        page.ShouldNotContain("Revoke my delegation");
        (await ann.CallAsync(HttpMethod.Delete, request + "/delegate")).Status.ShouldBe(403);
        (await ann.CallAsync(HttpMethod.Post, request + "/approve")).Status.ShouldBe(403);
    }

    [Fact]
    public async Task Absence_that_reaches_its_end_gives_the_vote_back()
    {
        using var cleo = await Site.JoinAsync("cleo@example.com");
        var now = TimeProvider.System.GetUtcNow();
        await SaveAsync(now.AddDays(1));
        var request = await Site.AskAsync("user:cleo@example.com");
        (await MailAsync("dan", request)).ShouldContain("dan@example.com votes on behalf of cleo@example.com.");

        await SaveAsync(TimeProvider.System.GetUtcNow().AddSeconds(1));

        await Eventually.Async(async () => await DelegationsAsync(Site, request) == 0);
        (await cleo.CallAsync(HttpMethod.Get, "/api/approvals/pending?mine=true")).Text.ShouldContain(request.Split('/')[^1]);
        (await cleo.CallAsync(HttpMethod.Post, request + "/approve")).Status.ShouldBe(200);

        async Task SaveAsync(DateTimeOffset to)
        {
            var outOfOffice = new { from = now.AddDays(-1), to, @delegate = "user:dan@example.com" };
            (await cleo.CallAsync(HttpMethod.Put, "/api/preferences", new { outOfOffice })).Status.ShouldBe(200);
        }
    }

    [MatrixTheory]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Absence_that_ended_while_the_server_was_down_gives_the_vote_back_at_startup(string provider)
    {
        await using var site = await LocalSite.StartAsync(provider);
        using var erin = await site.JoinAsync("erin@example.com");
        var request = await site.AskAsync("user:erin@example.com");
        (await erin.CallAsync(HttpMethod.Post, request + "/delegate", new { to = "user:finn" })).Status.ShouldBe(200);
        var services = site.Host.Services;
        var now = TimeProvider.System.GetUtcNow();
        var name = Principal.User("erin@example.com");
        var member = (await services.GetRequiredService<IMembershipReader>().FindAsync([name], default))[name];
        var ended = new PersonalPreferences(OutOfOffice: new OutOfOfficePeriod(now.AddDays(-1), now, "user:finn"));
        await services.GetRequiredService<IPreferenceStore>().PutAsync(UserKey.Of(member.ToCaller()), ended, default);
        // The running reconciler ignores an absence that ended so long ago.
        await site.AgeAsync("user_preferences", "away_until", TimeSpan.FromHours(1));
        await site.AgeAsync("approval_requests", "created_at", TimeSpan.FromHours(2));

        await Eventually.Async(async () =>
        {
            await ActivatorUtilities.CreateInstance<ReturnReconciler>(services).ReconcileAsync(default);
            return await DelegationsAsync(site, request) == 0;
        });
    }

    [Fact]
    public async Task Delegate_sees_the_earlier_rejection_and_nobody_else_does()
    {
        using var gil = await Site.JoinAsync("gil@example.com");
        using var hana = await Site.JoinAsync("hana@example.com");
        using var ivo = await Site.JoinAsync("ivo@example.com");
        var first = await AskAsync(new { title = "Taxi", context = new { amount = 90 }, approvers = (string[])["user:gil@example.com"] });
        await PostAsync(TokenOf("gil"), first + "/reject", new { reason = "The limit is lower." });
        var second = await AskAsync(new
        {
            title = "Taxi",
            context = new { amount = 50 },
            approvers = (string[])["user:gil@example.com", "user:ivo@example.com"],
            tags = new Dictionary<string, string> { ["previous-request"] = first.Split('/')[^1] },
        });

        await PostAsync(TokenOf("gil"), second + "/delegate", new { to = "user:hana@example.com" });

        var page = (await hana.GetAsync(PageOf(second))).Text;
        page.ShouldMatch("rejected by gil@example.com.*The limit is lower.*amount");
        page.ShouldNotContain("View that request");
        (await MailAsync("hana", second)).ShouldContain("The limit is lower");
        (await hana.CallAsync(HttpMethod.Get, first)).Status.ShouldBe(404);
        (await ivo.GetAsync(PageOf(second))).Text.ShouldNotContain("The limit is lower");
        (await gil.CallAsync(HttpMethod.Delete, second + "/delegate")).Status.ShouldBe(200);
        (await hana.GetAsync(PageOf(second))).Text.ShouldNotContain("The limit is lower");
    }

    [Fact]
    public async Task Notified_user_who_has_never_signed_in_gets_the_link()
    {
        var request = await AskAsync(new { title = "Open to all", notifyUsers = (string[])["new@example.com"] });

        var mail = await MailAsync("new", "Open to all");

        mail.ShouldContain(LocalSite.PublicUrl + PageOf(request));
        mail.ShouldNotContain("No action");
    }

    [Fact]
    public async Task History_export_has_comments_large_remarks_and_delegates()
    {
        var approvers = (string[])["user:jo@example.com", "user:kim@example.com"];
        var request = await AskAsync(new { title = "Exported", approvers, requireMinApprovers = 2 });
        var large = new string('\u65e5', 3000);
        await PostAsync(TokenOf("jo"), request + "/comments", new { text = "Why now;=1+1\n@x" });
        await PostAsync(TokenOf("jo"), request + "/delegate", new { to = "user:lea@example.com" });
        await PostAsync(TokenOf("lea"), request + "/approve", new { comment = "First " + large });
        await PostAsync(TokenOf("kim"), request + "/approve", new { comment = "Second " + large });

        var lines = (await Site.CallAsync(TokenOf("kim"), HttpMethod.Get, "/history.csv?q=Exported")).Text.TrimEnd().Split("\r\n");

        lines[0].ShouldContain(",attempts,comments,onBehalfOf,service,");
        lines[1].ShouldContain("Z user:jo@example.com: Why now;'=1+1 @x\n");
        lines[1].ShouldContain($"Z user:lea@example.com: First {large}\n");
        lines[1].ShouldContain($"Z user:kim@example.com: Second {large}\",\"user:lea@example.com for user:jo@example.com\",");
    }

    private static string TokenOf(string name) => Tokens.Create(name + "@example.com", ["approver"], []);

    private static string PageOf(string request) => request["/api".Length..];

    private static async Task<int> DelegationsAsync(LocalSite site, string request) =>
        (await site.CallAsync(Root, HttpMethod.Get, request)).Json.GetProperty("delegations").GetArrayLength();

    private async Task<string> AskAsync(object body) =>
        "/api/approvals/" + (await PostAsync(Root, "/api/approvals", body)).Json.GetProperty("id").GetString();

    private async Task<BrowserResponse> PostAsync(string token, string path, object body)
    {
        var response = await Site.CallAsync(token, HttpMethod.Post, path, body);
        response.Status.ShouldBeInRange(200, 201, response.Text);
        return response;
    }

    /// <param name="part">A part of the email's text, or the API path of the request to which it links.</param>
    private async Task<string> MailAsync(string name, string part)
    {
        var expected = part.Replace("/api/", "/", StringComparison.Ordinal);
        var texts = server.Mailbox.Notifications.Where(mail => mail.To == name + "@example.com").Select(mail => mail.Text)
            .Where(text => text.Contains(expected, StringComparison.Ordinal));
        await Eventually.Async(() => texts.Any(), because: $"{name} gets an email with {expected}");
        return texts.First();
    }

    public sealed class Server : IAsyncLifetime
    {
        internal Mailbox Mailbox { get; } = new();

        internal LocalSite Site { get; private set; } = null!;

        public async Task InitializeAsync() => Site = await LocalSite.StartAsync("sqlite", Mailbox);

        public async Task DisposeAsync() => await Site.DisposeAsync();
    }
}
