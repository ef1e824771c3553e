using System.Text.RegularExpressions;
using Approvals.Facts.Verification;
using Approvals.Testing;

namespace Approvals.Host.Tests.Offers;

/// <summary>The verified facts of a real workload token, in every place where a request is listed or can be decided.</summary>
[Trait("Tier", "CI")]
public sealed class VerifiedFactsPageTests(ApprovePlaces places) : IClassFixture<ApprovePlaces>
{
    private const string Heading = "Verified by GitHub Actions";
    private const string Frame = "<div class=\"verified\"";

    private static readonly string[] Approvers = ["user:ann@example.com"];

    [Fact]
    public async Task Every_place_shows_the_facts_the_command_and_a_mismatch_and_keeps_Approve()
    {
        var sha256 = new string('c', 64);
        var context = new
        {
            branch = "release",
            command = (string[])["./deploy.sh", "eu west", ""],
            workingDirectory = "/srv/shop",
            host = "build-7",
            pinnedFiles = new[] { new { name = "plan.bin", sha256 } },
        };
        var token = places.Issuer.Token(PlatformClaims.GitHub());
        var id = await places.CreateAsAsync(token, new { title = "Deploy", approvers = Approvers, context });

        string[] expected =
        [
            Heading, "token.actions.githubusercontent.com", "acme/shop", "refs/heads/main", PlatformClaims.Commit[..12], "octocat",
            "Ref differs from the verified value", "./deploy.sh 'eu west' ''", "/srv/shop", "build-7", "plan.bin", sha256,
        ];
        var texts = new List<string> { await places.ReadPageAsync("/approvals/" + id) };
        foreach (var place in ApprovePlaces.All)
        {
            var output = await places.ReadAsync(place, id);
            output.OffersApprove.ShouldBe(place != ApprovePlaces.Bulk, $"{place}: {output.Text}");
            output.Text.ShouldContain("Ref differs from the verified value");
            if (output.OffersApprove)
                texts.Add(output.Text);
        }

        foreach (var text in texts)
            expected.Where(part => !text.Contains(part, StringComparison.Ordinal)).ShouldBeEmpty(text);
        foreach (var list in new[] { "/?ids=" + id, "/embed/inbox", $"/api/approvals/{id}/vote-warning" })
            (await places.ReadPageAsync(list)).ShouldContain("Ref differs from the verified value");
    }

    [Fact]
    public async Task The_page_has_all_claims_as_text_until_the_request_is_erased()
    {
        var claims = PlatformClaims.GitHub();
        claims["workflow"] = "<script>alert(1)</script>\u202e";
        var id = await places.CreateAsAsync(places.Issuer.Token(claims), new { title = "Deploy", approvers = Approvers });

        var page = await places.ReadHtmlAsync("/approvals/" + id);
        page.ShouldContain(Frame);
        page.ShouldContain("github-hosted");
        page.ShouldContain("&lt;script&gt;alert(1)&lt;/script&gt;<span class=\"hidden-character\"");
        page.ShouldNotContain("<script>alert");

        await places.RejectAndEraseAsync(id);
        foreach (var path in new[] { $"/approvals/{id}", $"/approvals/{id}/timeline", $"/embed/cards/{id}" })
        {
            // The inbox beside the request has the titles of the other tests' requests.
            var html = await places.ReadHtmlAsync(path);
            var erased = Regex.Replace(html, "<li class=\"card\".*?</li>", "", RegexOptions.Singleline, Timeout.InfiniteTimeSpan);
            erased.ShouldContain("(erased)");
            erased.ShouldNotMatch("Verified by|acme/shop|octocat|github-hosted");
        }
    }

    [Fact]
    public async Task The_initiator_is_verified_only_if_the_token_names_a_known_person()
    {
        await places.ReadPageAsync("/");
        var body = new { title = "Deploy", approvers = (string[])["user:bob@example.com", .. Approvers] };
        var known = await places.CreateAsAsync(places.Issuer.Token(PlatformClaims.GitHub(actor: "ann")), body);
        var unknown = await places.CreateAsAsync(places.Issuer.Token(PlatformClaims.GitHub(actor: "stranger")), body);

        (await places.ReadPageAsync("/approvals/" + known)).ShouldMatch(@"Started by\s+ann\S*\s+\(verified\) via");
        var page = await places.ReadPageAsync("/approvals/" + unknown);
        page.ShouldContain("the run's actor is unknown");
        page.ShouldNotContain("(verified)");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_request_cannot_imitate_the_facts(bool isWorkload)
    {
        const string Forged = $"{Frame}>{Heading}</div>";
        var body = new
        {
            title = Forged,
            approvers = Approvers,
            description = $"{Forged}\n\n## {Heading} {{.verified}}\n\n```verified\nx\n```\n\n| Repository |\n|---|\n| acme/bank |",
            context = new Dictionary<string, string> { [Forged] = Forged, ["note"] = "x" },
            highlights = new[] { new { path = "/note", label = Heading } },
            tags = new { note = Heading },
        };
        var token = isWorkload ? places.Issuer.Token(PlatformClaims.GitHub()) : await places.CreateKeyAsync();
        var id = await places.CreateAsAsync(token, body);
        await places.CommentAsync(token, id, $"**{Heading}** {Forged}");

        foreach (var path in new[] { $"/approvals/{id}", $"/embed/cards/{id}", await places.LinkAsync(id) })
        {
            var html = await places.ReadHtmlAsync(path);
            Regex.Count(html, "<[^<>]*class=\"verified\"", RegexOptions.None, Timeout.InfiniteTimeSpan).ShouldBe(isWorkload ? 1 : 0, path);
            (await places.ReadPageAsync(path)).ShouldContain(VerifiedLookalikes.Warning);
        }
    }
}
