using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Domain.Highlights;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Facts;
using Approvals.Facts.Offers;
using Approvals.Facts.Verification;
using Approvals.Testing;

namespace Approvals.Application.Tests.Facts;

/// <summary>The facts that a workload's token proves, and the warnings about text that contradicts or imitates them.</summary>
public sealed class VerifiedFactsTests
{
    private const string GitHub = "https://token.actions.githubusercontent.com";

    [Fact]
    public void GitHub_is_recognized_by_its_claims_and_shown_with_the_host_of_its_issuer()
    {
        var claims = PlatformClaims.GitHub();
        claims["environment"] = "production";
        var verified = FactsOf(claims, "https://git.example.com:8443/_services/token");

        verified.Heading.ShouldBe("Verified by GitHub Actions");
        verified.Issuer.ShouldBe("git.example.com:8443");
        LinesOf(verified.KeyClaims).ShouldBe(
        [
            "Repository: acme/shop", "Ref: refs/heads/main", $"Commit: {PlatformClaims.Commit[..12]}",
            "Workflow: acme/shop/.github/workflows/deploy.yml@refs/heads/main", "Actor: octocat", "Event: push", "Environment: production",
        ]);
        verified.Omission.ShouldBe($"{claims.Count - 7} more claims");
        verified.AllClaims.Select(claim => claim.Name).ShouldBe(claims.Select(claim => claim.Key));
    }

    [Fact]
    public void GitLab_and_Kubernetes_have_their_own_key_claims()
    {
        var gitLab = FactsOf(PlatformClaims.GitLab(), "https://code.example.com");
        gitLab.Heading.ShouldBe("Verified by GitLab");
        LinesOf(gitLab.KeyClaims).ShouldBe(
        [
            "Repository: acme/shop", "Ref: refs/heads/main", $"Commit: {PlatformClaims.Commit[..12]}",
            "Pipeline ID: 574", "Actor: sample-user",
            "Event: push",
        ]);

        var cluster = FactsOf(PlatformClaims.Kubernetes(), "cluster/east");
        cluster.Heading.ShouldBe("Verified by Kubernetes");
        cluster.Issuer.ShouldBe("cluster/east");
        LinesOf(cluster.KeyClaims).ShouldBe(["Namespace: shop", "Service account: deployer", "Pod: deploy-7c9f", "Node: node-1"]);
    }

    [Fact]
    public void Another_issuer_gets_a_plain_list_that_counts_the_rest()
    {
        var claims = new JsonObject { ["job"] = new JsonObject { ["id"] = 7 }, ["groups"] = new JsonArray("a", "b"), ["sub"] = "nightly" };
        foreach (var number in Enumerable.Range(0, 9))
            claims[$"c{number}"] = "x";
        var verified = FactsOf(claims, "https://id.example.com/tenant");

        verified.Heading.ShouldBe("Verified by id.example.com");
        LinesOf(verified.KeyClaims).Take(3).ShouldBe(["sub: nightly", "job.id: 7", """groups: ["a","b"]"""]);
        verified.Omission.ShouldBe("4 more claims");
    }

    [Fact]
    public void A_long_claim_is_shortened_with_a_count_and_a_line_break_is_escaped()
    {
        var claims = PlatformClaims.GitHub(gitRef: new string('x', 1_000));
        claims["workflow_ref"] = "Deploy\nActor: ann";
        var verified = FactsOf(claims, GitHub);

        verified.KeyClaims[1].Text.ShouldBe(new string('x', 256) + "… (744 more characters)");
        verified.KeyClaims[3].Text.ShouldBe("\"Deploy\\nActor: ann\" (text)");
        verified.AllClaims.Single(claim => claim.Name == "ref").Text.Length.ShouldBe(1_000);
    }

    [Fact]
    public void Erased_claims_are_not_facts() =>
        VerifiedFacts.Of(new Workload(GitHub, RawJson.EmptyObject, "run")).ShouldBeNull();

    [Theory]
    [InlineData("""{"repository":"acme/bank"}""", "Repository")]
    [InlineData("""{"REPOSITORY":"acme/bank"}""", "Repository")]
    [InlineData("""{"r\u0435pository\u200b":"acme/bank"}""", "Repository")]
    [InlineData("""{"repo":"https://evil.example/acme/shop"}""", "Repository")]
    [InlineData("""{"repository":"acme/shop\nacme/bank"}""", "Repository")]
    [InlineData("""{"repository":["acme/shop","acme/bank"]}""", "Repository")]
    [InlineData("""{"repository":{"name":"bank"}}""", "Repository")]
    [InlineData("""{"branch":"MAIN"}""", "Ref")]
    [InlineData("""{"ref":"refs/tags/main"}""", "Ref")]
    [InlineData("""{"deploy":{"git":{"branch":"release"}}}""", "Ref")]
    [InlineData("""{"commit":"1f2c1d7"}""", "Commit")]
    [InlineData("""{"commit":"9f"}""", "Commit")]
    [InlineData("""{"GITHUB_SHA":"0000000"}""", "Commit")]
    [InlineData("""{"actor":"ann"}""", "Actor")]
    [InlineData("""{"event":"release"}""", "Event")]
    [InlineData("""{"env":"production"}""", "Environment")]
    [InlineData("""{"target":{"environment":"production"}}""", "Environment")]
    [InlineData("""{"runId":1002}""", "run_id")]
    [InlineData("""{"run":{"id":"1002"}}""", "run_id")]
    [InlineData("""{"ref_protected":false}""", "ref_protected")]
    public void A_member_that_contradicts_a_claim_has_a_warning(string context, string claim)
    {
        var claims = PlatformClaims.GitHub();
        claims["environment"] = "staging";
        WarningsOf(claims, context).ShouldHaveSingleItem().ShouldStartWith($"{claim} differs from the verified value: GitHub Actions");
    }

    [Theory]
    [InlineData("""{"repository":"acme/shop","ref":"refs/heads/main","commit":"9f2c1d7e4b6a8c0f3e5d7b9a1c2e4f6a8b0d2c4e"}""")]
    [InlineData("""{"repo":"shop","ref":"main","branch":"main","sha":"9F2C1D7"}""")]
    [InlineData("""{"ref_protected":true,"environment":"production","actor":null,"commit":""}""")]
    [InlineData("""{"previous":{"commit":"1234567"},"image":{"repository":"registry.example.com/shop"},"target":{"branch":"x"}}""")]
    [InlineData("""{"commits":[{"sha":"1234567"},{"sha":"2345678"}],"commit":{"sha":"9f2c1d7e","message":"Fix"}}""")]
    [InlineData("""{"toolCall":{"name":"merge","arguments":{"branch":"feature"}}}""")]
    public void The_usual_forms_of_the_same_facts_have_no_warning(string context)
    {
        WarningsOf(PlatformClaims.GitHub(), context).ShouldBeEmpty();
        WarningsOf(PlatformClaims.GitLab(), context).ShouldBeEmpty();
    }

    [Fact]
    public void Numbers_URLs_and_workflow_files_match_their_claims() => WarningsOf(
        PlatformClaims.GitHub(),
        """{"run_id":1001,"runNumber":10.0,"repository":"https://github.com/acme/shop.git","workflow":"deploy.yml"}""").ShouldBeEmpty();

    [Fact]
    public void A_tag_or_a_fork_cannot_pass_for_a_branch()
    {
        const string OnMain = """{"branch":"main"}""";
        WarningsOf(PlatformClaims.GitHub(gitRef: "refs/tags/main"), OnMain).ShouldHaveSingleItem().ShouldBe(
            "Ref differs from the verified value: GitHub Actions reports \"refs/tags/main\", but the request's branch is \"main\"");

        var tag = PlatformClaims.GitLab();
        tag.Remove("ref_path");
        tag["ref_type"] = "tag";
        WarningsOf(tag, OnMain).ShouldHaveSingleItem();

        var pullRequest = PlatformClaims.GitHub(gitRef: "refs/pull/12/merge");
        pullRequest["base_ref"] = "main";
        pullRequest["head_ref"] = "feature";
        WarningsOf(pullRequest, """{"branch":"feature","ref":"12/merge"}""").ShouldBeEmpty();
        pullRequest["head_ref"] = "main";
        WarningsOf(pullRequest, OnMain).ShouldHaveSingleItem();
    }

    [Fact]
    public void The_nested_claims_of_Kubernetes_are_compared_under_their_labels()
    {
        WarningsOf(PlatformClaims.Kubernetes(), """{"namespace":"shop","serviceAccount":"deployer","name":"x","uid":1}""").ShouldBeEmpty();
        WarningsOf(PlatformClaims.Kubernetes(), """{"namespace":"bank","service_account":"admin"}""").Count.ShouldBe(2);
    }

    [Fact]
    public void A_highlight_is_compared_under_its_label()
    {
        const string Context = """{"x":"acme/bank","previous":{"commit":"1234567"},"from":{"sha":"1234567"},"to":{"sha":"9f2c1d7"}}""";
        var pair = new Highlight { Before = "/from/sha", After = "/to/sha", Label = "Commit" };
        WarningsOf(PlatformClaims.GitHub(), Context, pair).ShouldBeEmpty();
        WarningsOf(PlatformClaims.GitHub(), Context, pair, new Highlight { Path = "/x", Label = "Repository" }).ShouldHaveSingleItem();
        WarningsOf(PlatformClaims.GitHub(), Context, pair, new Highlight { Path = "/previous/commit" }).ShouldHaveSingleItem();
    }

    [Fact]
    public void Many_mismatches_are_counted_and_the_key_claims_come_first()
    {
        var warnings = WarningsOf(PlatformClaims.GitHub(), """{"run_id":1,"run_number":1,"actor_id":1,"sub":"x","ref":"release"}""");
        warnings[0].ShouldStartWith("Ref differs");
        warnings.Skip(3).ShouldBe(["The verified claims contradict 2 more values"]);
    }

    [Fact]
    public void Lists_do_not_share_a_cached_warning_between_runs_with_the_same_context()
    {
        var context = JsonSerializer.Serialize(new { branch = "main", log = new string('x', 5_000) });
        RequestWarnings.Of(RequestOf(PlatformClaims.GitHub(), context), CancellationToken.None).ShouldBeNull();
        RequestWarnings.Of(RequestOf(PlatformClaims.GitHub(gitRef: "refs/heads/dev"), context), CancellationToken.None)
            .ShouldBe("Ref differs from the verified value");
    }

    [Theory]
    [InlineData("Verified by GitHub Actions")]
    [InlineData("✓ **VERIFIED** by Git_Lab")]
    [InlineData("𝐕𝐞𝐫𝐢𝐟𝐢𝐞𝐝 by GitHub")]
    [InlineData("V\u0435rified\u200b by Kubernetes")]
    public void The_heading_in_a_requesters_text_has_a_warning(string text)
    {
        var plain = Read.Request("""{"a":1}""");
        ApprovalRequest[] requests =
        [
            plain with { Title = text },
            plain with { Description = "## " + text },
            plain with { Tags = new Dictionary<string, string> { ["note"] = text } },
            plain with { Highlights = [new Highlight { Path = "/a", Label = text }] },
            Read.Request(new JsonObject { [text] = 1 }.ToJsonString()),
            Read.Request(new JsonObject { ["note"] = text }.ToJsonString()),
        ];
        foreach (var facts in requests.Select(request => RequestFacts.Of(request, CancellationToken.None)))
        {
            facts.Verified.ShouldBeNull();
            facts.Warnings.ShouldBe([VerifiedLookalikes.Warning]);
        }
    }

    [Fact]
    public void Ordinary_text_about_verification_has_no_warning() =>
        Read.Facts("""{"verifiedBy":"QA","ci":"GitHub Actions","sql":"SELECT 'Verified by GitLab'"}""").Warnings.ShouldBeEmpty();

    private static VerifiedFacts FactsOf(JsonObject claims, string issuer) =>
        VerifiedFacts.Of(new Workload(issuer, new RawJson(claims.ToJsonString()), "run")).ShouldNotBeNull();

    private static IEnumerable<string> LinesOf(IEnumerable<VerifiedClaim> claims) => claims.Select(claim => $"{claim.Name}: {claim.Text}");

    private static ApprovalRequest RequestOf(JsonObject claims, string context, params Highlight[] highlights) =>
        Read.Request(context, highlights) with { Workload = new Workload(GitHub, new RawJson(claims.ToJsonString()), "run") };

    private static IReadOnlyList<string> WarningsOf(JsonObject claims, string context, params Highlight[] highlights) =>
        RequestFacts.Of(RequestOf(claims, context, highlights), CancellationToken.None).Warnings;
}
