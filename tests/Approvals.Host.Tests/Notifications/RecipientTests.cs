using Approvals.Application.Deliveries;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Notifications;

/// <summary>The people who should hear of an event do, and nobody else.</summary>
[Trait("Tier", "CI")]
[Collection(WithMailboxSite.Name)]
public sealed class RecipientTests(SharedMailboxSite shared)
{
    private static readonly string Root = LocalSite.Operator;

    private string AnnName { get; } = Unique.Email("ann");

    private string BobName { get; } = Unique.Email("bob");

    private string Ann => Testing.Tokens.Create(AnnName, ["approver"], []);

    private string[] Approvers => ["user:" + AnnName, "user:" + BobName];

    [MatrixTheory]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Known_initiator_hears_a_question_and_the_voter_does_not_hear_their_own_decision(string provider)
    {
        var site = await shared.OnAsync(provider);
        var carl = Unique.Email("carl");
        (await site.JoinAsync(carl)).Dispose();
        var body = new { name = Unique.Name("ci"), roles = (string[])["requester"] };
        var key = (await site.CallAsync(Root, HttpMethod.Post, "/api/keys", body)).Json.GetProperty("key").GetString()!;
        foreach (var (initiator, hears) in new[] { ("user:" + carl, true), ("user:stranger@example.com", false) })
        {
            var id = await AskAsync(site, key, new { title = "Deploy", approvers = Approvers, initiator });

            await site.CallAsync(Ann, HttpMethod.Post, $"/api/approvals/{id}/comments", new { text = "Why now?" });
            await site.CallAsync(Ann, HttpMethod.Post, $"/api/approvals/{id}/approve");

            (await RecipientsAsync(site, id, "commented")).Contains(initiator).ShouldBe(hears);
            var decided = await RecipientsAsync(site, id, "decided");
            decided.ShouldContain("user:" + BobName);
            decided.ShouldNotContain("user:" + AnnName);
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Approver_whom_a_later_stage_needs_is_not_asked_for_the_first(bool namesGroup)
    {
        var site = await shared.OnAsync("sqlite");
        var (cfo, sam, support) = (Unique.Email("cfo"), Unique.Email("sam"), Unique.Name("support"));
        (await site.JoinAsync(cfo, groups: [support])).Dispose();
        (await site.JoinAsync(sam, groups: [support])).Dispose();
        string[] first = namesGroup ? ["group:" + support] : ["user:" + cfo, "user:" + sam];
        var stages = new[] { first, ["user:" + cfo] }.Select(from => new { rules = new[] { new { from, min = 1 } } });

        var id = await AskAsync(site, Root, new { title = "Refund", stages });

        var asked = await RecipientsAsync(site, id, "requested");
        asked.ShouldContain("user:" + sam);
        asked.ShouldNotContain("user:" + cfo);
        await site.CallAsync(Testing.Tokens.Create(sam, ["approver"], [support]), HttpMethod.Post, $"/api/approvals/{id}/approve");
        (await RecipientsAsync(site, id, "stageOpened")).ShouldContain("user:" + cfo);
    }

    [Fact]
    public async Task Request_again_shows_the_rejection_even_with_another_title()
    {
        var site = await shared.OnAsync("sqlite");
        var (name, policy) = (Unique.Email("dora"), Unique.Name("access"));
        using var dora = await site.JoinAsync(name);
        await site.CallAsync(Root, HttpMethod.Put, "/api/policies/" + policy, new { approvers = Approvers });
        var token = Testing.Tokens.Create(name, ["requester"], []);
        var rejected = await AskAsync(site, token, new { title = "Root", policy });
        await site.CallAsync(Ann, HttpMethod.Post, $"/api/approvals/{rejected}/reject", new { reason = "Too much." });
        (await dora.GetAsync($"/approvals/new?from={rejected}")).Text.ShouldContain($"name=\"previous\" value=\"{rejected}\"");

        (string, string)[] form = [("policy", policy), ("title", "Read access"), ("previous", rejected.ToString())];
        var preview = (await LocalSite.SubmitAsync(dora, "/approvals/new", form)).Text;
        var digest = preview.Split("name=\"reviewed\" value=\"")[1].Split('"')[0];
        var created = await LocalSite.SubmitAsync(dora, "/approvals/new", [.. form, ("reviewed", digest)]);

        var page = (await site.CallAsync(Ann, HttpMethod.Get, created.Header("Location")!.Split('?')[0])).Text;
        page.ShouldMatch($"An earlier version of this request was rejected by {AnnName}.*Too much.*Changed since then: the title");
    }

    private static async Task<Guid> AskAsync(LocalSite site, string token, object body)
    {
        var created = await site.CallAsync(token, HttpMethod.Post, "/api/approvals", body);
        created.Status.ShouldBe(201, created.Text);
        return created.Json.GetProperty("id").GetGuid();
    }

    private static async Task<List<string>> RecipientsAsync(LocalSite site, Guid id, string kind)
    {
        List<string> recipients = [];
        await Eventually.Async(async () =>
        {
            var deliveries = await site.Host.Services.GetRequiredService<IDeliveryLog>().OfApprovalAsync(id, default);
            recipients = [.. deliveries.Where(delivery => delivery.Event == kind).Select(delivery => delivery.Recipient!)];
            return recipients.Count > 0;
        });
        return recipients;
    }
}
