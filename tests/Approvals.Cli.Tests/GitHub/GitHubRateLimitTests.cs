using System.Net;
using Approvals.Cli.GitHub;
using Approvals.Cli.Output;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.GitHub;

public sealed class GitHubRateLimitTests
{
    private const string Rules = "/repos/acme/checkout/environments/production/deployment_protection_rules";

    [Theory]
    [InlineData(403, "You have exceeded a secondary rate limit.", "", 60)]
    [InlineData(403, "You have triggered an abuse detection mechanism.", "", 60)]
    [InlineData(429, "Too many requests", "", 60)]
    [InlineData(403, "Forbidden", "retry-after=90", 90)]
    [InlineData(403, "Forbidden", "x-ratelimit-remaining=0 x-ratelimit-reset=299", 300)]
    public async Task Attach_reports_the_rate_limit_waits_and_continues(int status, string message, string headers, int seconds)
    {
        var service = new FakeService()
            .On("GET " + Rules, """{"custom_deployment_protection_rules":[]}""")
            .On($"GET {Rules}/apps", """{"available_custom_deployment_protection_rule_integrations":[{"id":7,"slug":"approvals"}]}""")
            .On("POST " + Rules, $$"""{"message":"{{message}}"}""", (HttpStatusCode)status).On("POST " + Rules, "{}", HttpStatusCode.Created);
        using var error = new StringWriter();
        static string? Environment(string name) => name == "GITHUB_TOKEN" ? "gho_secret" : null;
        var session = new Session(new Terminal(TextReader.Null, TextWriter.Null, error, Environment), Environment, () => new ErrorHeaders(headers) { InnerHandler = service });
        var time = new InstantTime();
        using var github = new GitHubAdmin(session, time);

        var outcome = await new ProtectionRule(github, "acme", "production", "approvals", isCheck: false).AttachAsync("checkout", CancellationToken.None);

        outcome.Result.ShouldBe(AttachOutcome.Attached);
        time.Delays.ShouldBe([TimeSpan.FromSeconds(seconds)]);
        error.ToString().ShouldBe($"GitHub's rate limit was reached. Retrying in {seconds} s.\n");
        service.Calls.Where(call => call.Line == "POST " + Rules).Select(call => call.Body).ShouldBe(["""{"integration_id":7}""", """{"integration_id":7}"""]);
    }

    private sealed class ErrorHeaders(string headers) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var response = await base.SendAsync(request, cancellationToken);
            foreach (var header in response.IsSuccessStatusCode ? [] : headers.Split(' ', StringSplitOptions.RemoveEmptyEntries))
                response.Headers.Add(header.Split('=')[0], header.Split('=')[1]);
            return response;
        }
    }
}
