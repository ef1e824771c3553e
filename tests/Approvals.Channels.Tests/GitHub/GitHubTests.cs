using System.Globalization;
using System.Text.Json;
using Approvals.Channels.GitHub;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.GitHub;

/// <summary>How GitHub's refusals are read, and how people's texts reach it. The deployments themselves are tested with the whole service.</summary>
public sealed class GitHubTests
{
    private const string Api = "https://api.github.example/";

    private static readonly GitHubCredential Credential = new("token", GitHubCredential.App);

    /// <summary>With the headers that GitHub documents for its limits; <c>reset</c> is in a minute.</summary>
    [Theory]
    [InlineData(400, "", typeof(SendResult.GiveUp), false, null)]
    [InlineData(401, "", typeof(SendResult.TryLater), false, null)]
    [InlineData(403, "", typeof(SendResult.TryLater), false, null)]
    [InlineData(403, "x-ratelimit-remaining: 0, x-ratelimit-reset: in a minute", typeof(SendResult.TryLater), true, 60)]
    [InlineData(403, "retry-after: 30", typeof(SendResult.TryLater), true, 30)]
    [InlineData(404, "", typeof(SendResult.GiveUp), false, null)]
    [InlineData(422, "", typeof(SendResult.GiveUp), false, null)]
    [InlineData(429, "", typeof(SendResult.TryLater), true, 60)]
    [InlineData(500, "", typeof(SendResult.TryLater), false, null)]
    [InlineData(503, "", typeof(SendResult.TryLater), false, null)]
    public async Task Refusal_says_whether_and_when_to_try_again(int status, string headers, Type result, bool isRateLimited, int? seconds)
    {
        var time = new FakeTimeProvider();
        await using var github = await Receiver.StartAsync();
        github.Answer = context =>
        {
            foreach (var header in headers.Split(", ", StringSplitOptions.RemoveEmptyEntries))
                context.Response.Headers[header.Split(": ")[0]] = header.Split(": ")[1].Replace("in a minute", time.GetUtcNow().AddMinutes(1).ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal);
            context.Response.StatusCode = status;
            return context.Response.WriteAsync("""{"message":"No."}""");
        };
        var connection = new GitHubConnection(new GitHubOptions { BaseUrl = github.Url }, HttpClients.Factory(), time);
        var refused = await Should.ThrowAsync<GitHubException>(() => connection.CallAsync(Credential, client => client.GitHubApps.GetCurrent(), CancellationToken.None));
        refused.Message.ShouldBe($"GitHub returned {status}: No.");
        var told = refused.ToResult();
        told.GetType().ShouldBe(result);
        if (told is not SendResult.TryLater later)
            return;
        later.IsRateLimited.ShouldBe(isRateLimited);
        if (seconds is { } expected)
            later.RetryAfter!.Value.TotalSeconds.ShouldBeInRange(expected - 3, expected + 3);
        else
            later.RetryAfter.ShouldBeNull();
    }

    [Theory]
    [InlineData("/api/v3/moved", 2)]
    [InlineData("http://127.0.0.1:1/api/v3/moved", 1)]
    [InlineData("/elsewhere", 1)]
    public async Task Token_goes_only_to_addresses_of_the_API(string location, int calls)
    {
        await using var github = await Receiver.StartAsync();
        github.Answer = context =>
        {
            context.Response.StatusCode = context.Request.Path == "/api/v3/moved" ? 200 : 307;
            context.Response.Headers.Location = location;
            return Task.CompletedTask;
        };
        var connection = new GitHubConnection(new GitHubOptions { BaseUrl = new Uri(github.Url, "api/v3") }, HttpClients.Factory(), TimeProvider.System);
        var sending = connection.CallAsync(Credential, client => client.Connection.Post(new Uri("repos/a/b", UriKind.Relative), "1", null, CancellationToken.None), CancellationToken.None);
        if (calls == 1)
            (await Should.ThrowAsync<GitHubException>(() => sending)).Status.ShouldBe(307);
        else
            await sending;
        github.Calls.Count.ShouldBe(calls);
    }

    [Theory]
    [InlineData("Not on a Friday.", "`Not on a Friday.`")]
    [InlineData("@acme/all #12\n**now**", "`@acme/all #12 **now**`")]
    [InlineData("`a` ``b``", "``` `a` ``b`` ```")]
    [InlineData("left\u202Eright", "`left[U+202E]right`")]
    public void Text_of_people_stays_text(string reason, string written) =>
        DecisionText.Comment((Approval.Decided)Messages.Rejected(reason: reason), counts: false, "https://approvals.example.com/a").ShouldBe($"Rejected by `ann`: {written}\nhttps://approvals.example.com/a");

    [Theory]
    [InlineData("x")]
    [InlineData("`")]
    [InlineData("`x")]
    [InlineData("\u202E")]
    [InlineData("👩‍👩‍👧‍👦")]
    public void Long_text_fits_into_a_comment(string part) =>
        DecisionText.Comment((Approval.Decided)Messages.Rejected(reason: "x" + string.Concat(Enumerable.Repeat(part, 3_900 / part.Length))), counts: false, "https://approvals.example.com/a").Length
            .ShouldBeInRange(60, DeploymentReview.LongestComment);

    [Theory]
    [InlineData("push", "{}")]
    [InlineData("workflow_run", """{"action":"requested","repository":{"full_name":"a/b"},"workflow_run":{"id":1}}""")]
    [InlineData("deployment", """{"action":"created","repository":{"full_name":"a/b","html_url":"https://github.example/a/b","default_branch":"main"},"deployment":{"id":1,"environment":"production","task":"deploy","sha":"c"}}""")]
    public void Event_that_concerns_no_approval_is_left_alone(string name, string body) => GitHubEvent.Read(name, System.Text.Encoding.UTF8.GetBytes(body), new Uri(Api)).ShouldBeNull();

    [Theory]
    [InlineData("{}")]
    [InlineData("[]")]
    [InlineData("""{"action":"requested","environment":"production","repository":{"full_name":"a/b"},"deployment_callback_url":"https://api.github.example/repos/a/b/actions/runs/x/deployment_protection_rule"}""")]
    [InlineData("""{"action":"requested","environment":"production","repository":{"full_name":"a/b"},"deployment_callback_url":"https://evil.example/repos/a/b/actions/runs/1/deployment_protection_rule"}""")]
    public void Event_that_is_not_as_GitHub_documents_it_is_refused(string body) =>
        Should.Throw<JsonException>(() => GitHubEvent.Read("deployment_protection_rule", System.Text.Encoding.UTF8.GetBytes(body), new Uri(Api)));

    [Theory]
    [InlineData("acme/checkout", "production", "service:github/production/acme/checkout")]
    [InlineData("Acme/Checkout", "Prod EU", "service:github/prod eu/acme/checkout")]
    [InlineData("acme/checkout", "eu/production", "service:github/eu%2fproduction/acme/checkout")]
    [InlineData("acme/checkout", "hidden\u200B", null)]
    public void Requester_names_the_deployment(string repository, string environment, string? requester)
    {
        var deployment = new GitHubDeployment(repository, environment, "https://github.example/c", "c");
        deployment.Requester?.Text.ShouldBe(requester);
        (deployment.Requester is null).ShouldBe(requester is null);
        if (deployment.Requester is { } known)
            GitHubDeployment.RepositoryOf(known).ShouldBe(repository.ToLowerInvariant());
        GitHubDeployment.RepositoryOf(Principal.Service("github")).ShouldBeNull();
        GitHubDeployment.RepositoryOf(Principal.User("github/production/acme/checkout")).ShouldBeNull();
    }
}
