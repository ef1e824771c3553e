using System.Net;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.GitHub;

public sealed class GitHubTests
{
    private const string Apps = """{"total_count":2,"available_custom_deployment_protection_rule_integrations":[{"id":7,"slug":"approvals"},{"id":8,"slug":"other"}]}""";
    private const string OneApp = """{"total_count":1,"available_custom_deployment_protection_rule_integrations":[{"id":7,"slug":"approvals"}]}""";
    private const string None = """{"total_count":0,"custom_deployment_protection_rules":[]}""";
    private const string Attached = """{"total_count":1,"custom_deployment_protection_rules":[{"id":3,"enabled":true,"app":{"id":7,"slug":"approvals"}}]}""";

    private static readonly string[] Attach = ["github", "attach", "--org", "acme", "--environment", "production"];

    [Fact]
    public async Task Every_repository_with_the_environment_waits_afterwards()
    {
        var github = Service().On("GET /orgs/acme/repos", """[{"name":"checkout","archived":false},{"name":"docs","archived":false},{"name":"old","archived":true},{"name":"basket","archived":false}]""")
            .On(Rules("checkout"), None).On(Rules("checkout") + "/apps", OneApp).On(Rules("checkout", "POST"), "{}", HttpStatusCode.Created)
            .On(Rules("docs"), """{"message":"Not Found"}""", HttpStatusCode.NotFound)
            .On(Rules("basket"), Attached).On(Rules("basket") + "/apps", OneApp);
        (await Run.WithoutPausesAsync(github, "github", "attach", "--org", "acme", "--environment", "production"))
            .ShouldBe(new Run(0, "checkout: now waits for approvals\ndocs: has no environment production\nbasket: unchanged\n", ""));
        var set = github.Calls.Where(call => call.Line.StartsWith("POST", StringComparison.Ordinal)).ShouldHaveSingleItem();
        set.Body.ShouldBe("""{"integration_id":7}""");
        github.Calls.ShouldAllBe(call => call.Authorization == (call.Line == "GET /api/github/app" ? "Bearer secret" : "Bearer gho_secret"));
    }

    [Fact]
    public async Task Check_changes_nothing_and_fails_where_something_would_change()
    {
        var github = Service().On(Rules("checkout"), None).On(Rules("checkout") + "/apps", OneApp);
        (await Run.WithoutPausesAsync(github, "github", "attach", "--org", "acme", "--environment", "production", "--repository", "checkout", "--check", "-o", "json"))
            .ShouldBe(new Run(1, """[{"repository":"checkout","result":"attached","detail":"would wait for approvals"}]""" + "\n", ""));
        github.Has("POST").ShouldBeFalse();
    }

    [Fact]
    public async Task Of_several_apps_that_of_the_service_or_the_named_one_is_taken_and_a_refusal_keeps_no_other_repository_from_its_rule()
    {
        static FakeService GitHub(FakeService service) => service
            .On(Rules("locked"), """{"message":"Resource not accessible"}""", HttpStatusCode.Forbidden)
            .On(Rules("checkout"), None).On(Rules("checkout") + "/apps", Apps).On(Rules("checkout", "POST"), "{}", HttpStatusCode.Created);
        string[] line = [.. Attach, "--repository", "locked", "--repository", "checkout"];
        (await Run.WithoutPausesAsync(GitHub(Service()), line)).ShouldBe(new Run(1, "locked: GitHub returned 403: Resource not accessible\ncheckout: now waits for approvals\n", ""));
        (await Run.WithoutPausesAsync(GitHub(new FakeService()), [.. line, "--app", "other"])).Output.ShouldEndWith("checkout: now waits for other\n");
    }

    [Fact]
    public async Task Only_app_of_a_repository_is_not_taken_for_that_of_the_service()
    {
        var github = Service("gate").On(Rules("checkout"), Attached).On(Rules("checkout") + "/apps", OneApp);
        (await Run.WithoutPausesAsync(github, [.. Attach, "--repository", "checkout", "--check"])).ShouldBe(new Run(1, "checkout: gate is not installed in this repository\n", ""));
    }

    [Fact]
    public async Task Nothing_is_attached_where_the_app_is_not_known()
    {
        var service = new FakeService().Refuse("GET /api/github/app", HttpStatusCode.NotFound, "not-found", "No GitHub App is configured.");
        (await Run.WithoutPausesAsync(service, Attach)).ShouldBe(new Run(
            1, "", "Could not get the GitHub App from the service. Specify the app with --app. not-found: No GitHub App is configured.\n"));
        service.Calls.ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Misspelt_environment_or_repository_fails()
    {
        static FakeService GitHub() => Service().On("GET /orgs/acme/repos", """[{"name":"docs","archived":false}]""")
            .On(Rules("docs"), """{"message":"Not Found"}""", HttpStatusCode.NotFound).On(Rules("basket"), Attached).On(Rules("basket") + "/apps", OneApp);
        (await Run.WithoutPausesAsync(GitHub(), Attach))
            .ShouldBe(new Run(1, "docs: has no environment production\n", "No repository in acme has the environment production, or the token cannot access it.\n"));
        (await Run.WithoutPausesAsync(GitHub(), [.. Attach, "--repository", "docs", "--repository", "basket"])).ShouldBe(new Run(1, "docs: has no environment production\nbasket: unchanged\n", ""));
    }

    [Fact]
    public async Task Repositories_are_listed_until_a_page_is_not_full()
    {
        var archived = string.Join(',', Enumerable.Repeat("""{"name":"old","archived":true}""", 100));
        var github = Service().On("GET /orgs/acme/repos", $"[{archived}]").On("GET /orgs/acme/repos", """[{"name":"basket"}]""")
            .On(Rules("basket"), Attached).On(Rules("basket") + "/apps", OneApp);

        (await Run.WithoutPausesAsync(github, Attach)).ShouldBe(new Run(0, "basket: unchanged\n", ""));

        github.Calls.Select(call => call.Line).Where(line => line.Contains("/orgs/", StringComparison.Ordinal))
            .ShouldBe(["GET /orgs/acme/repos?per_page=100&page=1", "GET /orgs/acme/repos?per_page=100&page=2"]);
    }

    [Theory]
    [InlineData("https://api.github.com/moved", 0, "unchanged")]
    [InlineData("http://api.github.com/moved", 1, "The GitHub API call failed (301). The redirect was not followed.")]
    [InlineData("https://other.example/moved", 1, "The GitHub API call failed (301). The redirect was not followed.")]
    public async Task Token_follows_a_redirect_only_within_the_API(string target, int code, string detail)
    {
        var github = Service().On(Rules("basket"), target, HttpStatusCode.MovedPermanently)
            .On("GET /moved", Attached).On(Rules("basket") + "/apps", OneApp);

        (await Run.WithoutPausesAsync(github, [.. Attach, "--repository", "basket"])).ShouldBe(new Run(code, $"basket: {detail}\n", ""));

        github.Has("GET /moved").ShouldBe(code == 0);
    }

    [Theory]
    [InlineData(200, "Sign in", "text/html", "The GitHub API call failed (502). The response is unreadable: it contains no JSON data.")]
    [InlineData(200, "{}", "application/json", "The GitHub API call failed (502). The response is unreadable: it contains no JSON data.")]
    [InlineData(200, "[1]", "application/json", "The GitHub API call failed (502). The response is unreadable: ")]
    [InlineData(503, "Try later", "text/html", "GitHub returned 503: Try later")]
    public async Task Unexpected_response_fails_the_repository(int status, string body, string type, string detail)
    {
        var github = Service().On(Rules("basket"), body, (HttpStatusCode)status, type);

        var (code, output, _) = await Run.WithoutPausesAsync(github, [.. Attach, "--repository", "basket"]);

        code.ShouldBe(1);
        output.ShouldStartWith($"basket: {detail}");
    }

    private static FakeService Service(string app = "approvals") => new FakeService().On("GET /api/github/app", $$"""{"slug":"{{app}}"}""");

    private static string Rules(string repository, string method = "GET") => $"{method} /repos/acme/{repository}/environments/production/deployment_protection_rules";
}
