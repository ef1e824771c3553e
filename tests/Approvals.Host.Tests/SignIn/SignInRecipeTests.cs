using System.Net;
using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.SignIn;

/// <summary>
/// The recipes of docs/operate/sso.md as they stand there, at a provider that sends the claims of the real ones. Only the address and the
/// client are those of the test.
/// </summary>
[Trait("Tier", "Release")]
public sealed class SignInRecipeTests(SignInRecipeTests.SharedProvider shared) : IClassFixture<SignInRecipeTests.SharedProvider>
{
    private const string Key = "ak_of_the_tests_of_sign_in";

    private static readonly string[] OfTheTest = ["Auth:Oidc:Authority", "Auth:Oidc:ClientId", "Auth:Oidc:ClientSecret_FILE"];

    public static TheoryData<string, string[]> Providers => new()
    {
        { "Microsoft Entra ID", ["engineering", "all staff"] }, { "Okta", ["engineering", "everyone"] }, { "Keycloak", ["engineering"] }, { "Google", [] }, { "Auth0", ["engineering"] },
    };

    [Theory]
    [MemberData(nameof(Providers))]
    public async Task Recipe_signs_a_person_in_with_name_groups_and_roles(string provider, string[] groups)
    {
        await using var site = shared.Site.StartAnother(new { Ann = ShapeOf(provider) }, RecipeOf(provider));
        using var ann = site.Service.Visitor();
        await site.SignInAsync(ann, "Ann");
        (await ann.GetAsync("/")).Status.ShouldBe(200);
        var asked = await ann.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Deploy", approvers = new[] { "user:bob" } });
        asked.Status.ShouldBe(201, asked.Text);
        asked.Json.GetProperty("requester").GetString().ShouldBe("user:ann@example.com");
        foreach (var approver in groups.Select(group => "group:" + group).Append("user:ann@example.com"))
        {
            var other = await AskAsync(site, approver);
            var voted = await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{other}/approve");
            voted.Status.ShouldBe(200, $"{approver}: {voted.Text}");
        }
    }

    [Theory]
    [InlineData("Microsoft Entra ID", "preferred_username")]
    [InlineData("Okta", "email")]
    [InlineData("Keycloak", "email")]
    [InlineData("Google", "email")]
    [InlineData("Auth0", "email")]
    public async Task Missing_name_is_said_to_the_person_and_once_in_the_log(string provider, string claim)
    {
        await using var site = shared.Site.StartAnother(new { Ann = ShapeOf(provider).Without(claim) }, RecipeOf(provider));
        for (var attempt = 0; attempt < 2; attempt++)
        {
            using var ann = site.Service.Visitor();
            var refused = await ann.GetAsync(await site.AtProviderAsync(ann, "Ann"));
            refused.SetCookie("approvals").ShouldBeNull();
            var page = (await ann.GetAsync(refused.Header("Location")!)).Text;
            page.ShouldContain("Your identity provider signed you in as");
            WebUtility.HtmlDecode(page).ShouldContain($"the token is missing the '{claim}' claim");
            page.ShouldContain("Auth:Jwt:NameClaim");
        }

        var line = site.Service.Log.Where(line => line.Contains("could not sign in", StringComparison.Ordinal)).ShouldHaveSingleItem();
        line.ShouldContain($"the token is missing the '{claim}' claim");
        line.ShouldContain("Claims received: ");
        line.ShouldContain("name, ");
        line.ShouldNotContain("Lee", Case.Sensitive, "the log has the names of claims and no values");
        line.ShouldNotContain("ann", Case.Insensitive);
    }

    [Theory]
    [InlineData("Microsoft Entra ID", "roles", "roles", "group:all staff")]
    [InlineData("Keycloak", "realm_access", "realm_access.roles", "group:engineering")]
    [InlineData("Auth0", "https://approvals.example.com/roles", "https://approvals.example.com/roles", "group:engineering")]
    public async Task Missing_role_is_said_to_the_person_and_once_in_the_log(string provider, string claim, string named, string group)
    {
        await using var site = shared.Site.StartAnother(new { Ann = ShapeOf(provider).Without(claim) }, RecipeOf(provider));
        for (var attempt = 0; attempt < 2; attempt++)
        {
            using var ann = site.Service.Visitor();
            await site.SignInAsync(ann, "Ann");
            var page = await ann.GetAsync("/");
            page.Status.ShouldBe(403);
            foreach (var text in new[] { "ann@example.com", "have a role yet", named, "Auth__Roles__requester__0=user:ann@example.com", $"Auth__Roles__approver__0={group}" })
                page.Text.ShouldContain(text);
            (await ann.GetAsync("/settings")).Status.ShouldBe(200, "the person can end the session");
        }

        var line = site.Service.Log.Where(line => line.Contains("without a role", StringComparison.Ordinal)).ShouldHaveSingleItem();
        line.ShouldContain($"the {named} claim contains none");
        line.ShouldContain("groups");
        line.ShouldNotContain("engineering");
        line.ShouldNotContain("ann", Case.Insensitive);

        // What the page proposes, in the settings.
        await using var mended = shared.Site.StartAnother(new { Ann = ShapeOf(provider).Without(claim) }, [.. RecipeOf(provider), ("Auth:Roles:approver:0", group)]);
        using var again = mended.Service.Visitor();
        await mended.SignInAsync(again, "Ann");
        (await again.GetAsync("/")).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Address_that_the_provider_has_not_verified_is_no_name()
    {
        await using var site = shared.Site.StartAnother(new { Ann = ShapeOf("Google").Without("email_verified").With("email_verified", value: false) }, RecipeOf("Google"));
        using var ann = site.Service.Visitor();
        var refused = await ann.GetAsync(await site.AtProviderAsync(ann, "Ann"));
        (await ann.GetAsync(refused.Header("Location")!)).Text.ShouldContain("has not verified the email address");
        site.Service.Log.Where(line => line.Contains("has not verified the email address", StringComparison.Ordinal)).ShouldHaveSingleItem();
    }

    [Theory]
    [InlineData("_claim_names")]
    [InlineData("hasgroups")]
    public async Task Too_many_groups_take_nothing_away_and_are_said(string sign)
    {
        var shape = ShapeOf("Microsoft Entra ID");
        await using var site = shared.Site.StartAnother(new { Ann = shape }, [.. RecipeOf("Microsoft Entra ID"), ("Auth:Roles:auditor:0", "group:engineering")]);
        using var before = site.Service.Visitor();
        await site.SignInAsync(before, "Ann");
        (await before.GetAsync("/")).Text.ShouldNotContain("you belong to too many");

        site.Provider.SetAccounts(new
        {
            Ann = sign == "hasgroups"
            ? shape.Without("groups").With("hasgroups", value: true)
            : shape.Without("groups").With("_claim_names", new { groups = "src1" }).With("_claim_sources", new { src1 = new { endpoint = "https://graph.microsoft.com/v1.0/users/x/getMemberObjects" } })
        });
        using var ann = site.Service.Visitor();
        await site.SignInAsync(ann, "Ann");
        var inbox = (await ann.GetAsync("/")).Text;
        inbox.ShouldContain("you belong to too many");
        inbox.ShouldNotContain("All clear");
        (await ann.GetAsync("/api/approvals/statistics")).Status.ShouldBe(200, "the group gives the role auditor");
        var voted = await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{await AskAsync(site, "group:engineering")}/approve");
        voted.Status.ShouldBe(200, voted.Text);
        site.Service.Log.Where(line => line.Contains("omits the groups", StringComparison.Ordinal)).ShouldHaveSingleItem();

        // Others of the same person's credentials keep their groups too.
        (await before.CallAsync(HttpMethod.Post, $"/api/approvals/{await AskAsync(site, "group:engineering")}/approve")).Status.ShouldBe(200);
    }

    private static Dictionary<string, object> ShapeOf(string provider) => provider switch
    {
        "Microsoft Entra ID" => ProviderShapes.Entra,
        "Okta" => ProviderShapes.Okta,
        "Keycloak" => ProviderShapes.Keycloak,
        "Google" => ProviderShapes.Google,
        _ => ProviderShapes.Auth0,
    };

    private static (string Key, string Value)[] RecipeOf(string provider)
    {
        var settings = new MarkdownPage("docs/operate/sso.md").Blocks("ini", provider).First()
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line => line.Split('=', 2)).Select(parts => (Key: parts[0].Replace("__", ":", StringComparison.Ordinal), Value: parts[1])).ToList();
        OfTheTest.ShouldBeSubsetOf(settings.Select(setting => setting.Key));
        return [.. settings.Where(setting => !OfTheTest.Contains(setting.Key)), ("Auth:ApiKeys:0:Key", Key), ("Auth:ApiKeys:0:Name", "ci"), ("Auth:ApiKeys:0:Roles:0", "requester")];
    }

    private static async Task<string> AskAsync(OidcSite site, string approver)
    {
        using var ci = site.Service.Visitor();
        var asked = await ci.SendAsync(
            HttpMethod.Post, "/api/approvals", System.Net.Http.Json.JsonContent.Create(new { title = "Deploy", approvers = new[] { approver } }),
            ("Authorization", "Bearer " + Key));
        asked.Status.ShouldBe(201, asked.Text);
        return asked.Json.GetProperty("id").GetString()!;
    }

    public sealed class SharedProvider : IAsyncLifetime
    {
        public OidcSite Site { get; private set; } = null!;

        public async Task InitializeAsync() => Site = await OidcSite.StartAsync(new { });

        public async Task DisposeAsync() => await Site.DisposeAsync();
    }
}
