using System.Text;
using Approvals.Channels.GitHub;
using Approvals.Channels.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.GitHub;

/// <summary>Rate limits, unexpected responses, and the mapping of Octokit's models.</summary>
public sealed class GitHubApiTests : IAsyncLifetime, IDisposable
{
    private const string SecondaryLimit = """{"message":"You have exceeded a secondary rate limit."}""";

    private readonly FakeTimeProvider time = new();
    private readonly MemoryCache cache = new(new MemoryCacheOptions());
    private Receiver github = null!;
    private GitHubApi api = null!;

    /// <summary>Responds to every call except those that obtain an installation token.</summary>
    private Func<HttpContext, Task> respond = context => WriteAsync(context, 200, "[]");

    public async Task InitializeAsync()
    {
        github = await Receiver.StartAsync();
        github.Answer = context => context.Request.Path.Value!.Split('/') switch
        {
            [_, "repos", var owner, _, "installation"] => WriteAsync(context, 200, owner == "acme" ? """{"id":1}""" : """{"id":2}"""),
            [.., "access_tokens"] => WriteAsync(context, 201, """{"token":"ghs_1","expires_at":"2100-01-01T00:00:00Z"}"""),
            _ => respond(context),
        };
        var options = new GitHubOptions { AppId = "1", PrivateKey = Testing.RsaKeys.SharedPem, BaseUrl = github.Url };
        var connection = new GitHubConnection(options, HttpClients.Factory(), time);
        api = new GitHubApi(connection, new GitHubTokens(connection, options, cache, time));
    }

    public async Task DisposeAsync() => await github.DisposeAsync();

    public void Dispose() => cache.Dispose();

    [Theory]
    [InlineData(403, SecondaryLimit, null, null, 60)]
    [InlineData(403, """{"message":"You have triggered an abuse detection mechanism."}""", null, null, 60)]
    [InlineData(429, "", null, null, 60)]
    [InlineData(403, SecondaryLimit, 90, null, 90)]
    [InlineData(429, SecondaryLimit, null, 300, 301)]
    [InlineData(403, SecondaryLimit, 30, 300, 301)]
    [InlineData(429, SecondaryLimit, 1_000_000, null, 3_600)]
    public async Task Rate_limit_pauses_all_calls_of_the_installation_and_no_others(int status, string body, int? retryAfter, int? resetIn, int seconds)
    {
        respond = context =>
        {
            if (retryAfter is not null)
                context.Response.Headers.RetryAfter = $"{retryAfter}";
            context.Response.Headers["x-ratelimit-remaining"] = resetIn is null ? "4000" : "0";
            context.Response.Headers["x-ratelimit-reset"] = $"{time.GetUtcNow().ToUnixTimeSeconds() + (resetIn ?? 2_000)}";
            return WriteAsync(context, status, body);
        };
        (await DelayOfAsync(() => api.ReviewAsync("acme/a", 1, new DeploymentReview("production", "approved", "Approved"), CancellationToken.None))).ShouldBe(seconds);

        respond = context => WriteAsync(context, 200, "[]");
        time.Advance(TimeSpan.FromSeconds(seconds - 1));
        (await DelayOfAsync(() => api.StatesAsync("acme/b", 1, CancellationToken.None))).ShouldBe(1);
        github.Calls.ShouldNotContain(call => call.Path.EndsWith("/statuses", StringComparison.Ordinal));
        (await api.StatesAsync("other/a", 1, CancellationToken.None)).ShouldBeEmpty();

        time.Advance(TimeSpan.FromSeconds(1));
        (await api.StatesAsync("acme/b", 1, CancellationToken.None)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Rate_limit_on_one_webhook_delivery_pauses_the_other_calls_of_the_sweep()
    {
        respond = context => WriteAsync(context, 403, SecondaryLimit);
        (await DelayOfAsync(() => api.DeliveryAsync(1, CancellationToken.None))).ShouldBe(60);
        (await DelayOfAsync(() => api.DeliveryAsync(2, CancellationToken.None))).ShouldBe(60);
        (await DelayOfAsync(() => api.FailedDeliveriesAsync(time.GetUtcNow(), null, CancellationToken.None))).ShouldBe(60);
        github.Calls.ShouldHaveSingleItem();
    }

    /// <summary>An empty status list would start the workflow a second time.</summary>
    [Theory]
    [InlineData("text/html", "<html>Sign in</html>")]
    [InlineData("application/json", "")]
    [InlineData("application/json", "{}")]
    [InlineData("application/json", "null")]
    [InlineData("application/json", "[{")]
    [InlineData("application/json", "7")]
    public async Task Unreadable_response_is_not_an_empty_list(string type, string body)
    {
        respond = context => WriteAsync(context, 200, body, type);
        (await Should.ThrowAsync<GitHubException>(() => api.StatesAsync("acme/a", 1, CancellationToken.None))).Status.ShouldBe(502);
        (await Should.ThrowAsync<GitHubException>(() => api.IsWaitingAsync("acme/a", 1, "production", CancellationToken.None))).Status.ShouldBe(502);
        (await Should.ThrowAsync<GitHubException>(() => api.FindRunAsync("acme/a", 1, CancellationToken.None))).Status.ShouldBe(502);
    }

    [Fact]
    public async Task Response_size_is_limited()
    {
        respond = context => WriteAsync(context, 200, $"[{new string(' ', 2 * 1024 * 1024)}]");
        await Should.ThrowAsync<HttpRequestException>(() => api.StatesAsync("acme/a", 1, CancellationToken.None));
    }

    [Fact]
    public async Task Typed_Octokit_call_can_be_canceled()
    {
        using var cancellation = new CancellationTokenSource();
        respond = async context =>
        {
            await cancellation.CancelAsync();
            await Never.Async(context.RequestAborted);
        };
        await Should.ThrowAsync<OperationCanceledException>(() => api.FindRunAsync("acme/a", 1, cancellation.Token));
    }

    [Fact]
    public async Task Token_is_not_sent_to_a_next_page_on_another_server()
    {
        await using var other = await Receiver.StartAsync();
        respond = context =>
        {
            context.Response.Headers.Link = $"<{other.Url}next?page=1>; rel=\"next\"";
            return WriteAsync(context, 200, "[]");
        };
        (await api.FailedDeliveriesAsync(time.GetUtcNow(), null, CancellationToken.None)).Next.ShouldBeNull();
        await Should.ThrowAsync<GitHubException>(() => api.StatesAsync("acme/a", 1, CancellationToken.None));
        other.Calls.ShouldBeEmpty();
    }

    [Fact]
    public async Task Run_has_its_workflow_event_title_and_both_actors()
    {
        respond = context => WriteAsync(context, 200, """
            {"id":30000000000,"head_sha":"c","html_url":"https://github.example/run","repository":{"html_url":"https://github.example/a"},"status":"waiting","head_branch":null,"head_commit":null,
             "run_started_at":"2026-01-31T09:00:00Z","event":"workflow_dispatch","path":".github/workflows/deploy.yml","display_title":"Deploy 🚀",
             "actor":{"login":"ann","type":"User"},"triggering_actor":{"login":"ci[bot]","type":"Bot"},"pull_requests":null}
            """);
        (await api.FindRunAsync("acme/a", 30_000_000_000, CancellationToken.None)).ShouldBe(
            new WorkflowRun(30_000_000_000, "c", "https://github.example/run", new WorkflowRun.Repo("https://github.example/a"))
            {
                Status = "waiting",
                RunStartedAt = new DateTimeOffset(2026, 1, 31, 9, 0, 0, TimeSpan.Zero),
                Event = "workflow_dispatch",
                Path = ".github/workflows/deploy.yml",
                DisplayTitle = "Deploy 🚀",
                Actor = new WorkflowRun.Account("ann", "User"),
                TriggeringActor = new WorkflowRun.Account("ci[bot]", "Bot"),
            });
    }

    [Fact]
    public async Task Workflow_file_name_may_contain_a_space()
    {
        respond = _ => Task.CompletedTask;
        await api.StartWorkflowAsync("acme/a", "deploy eu.yml", new WorkflowStart("main", new Dictionary<string, string>(StringComparer.Ordinal)), CancellationToken.None);
        Uri.UnescapeDataString(github.Calls.Last().Path).ShouldBe("/repos/acme/a/actions/workflows/deploy eu.yml/dispatches");
    }

    [Theory]
    [InlineData("")]
    [InlineData(""","deployment":null,"pull_requests":[{"number":1,"locked":null}],"sender":{"site_admin":null}""")]
    public void Event_is_read_regardless_of_unused_fields(string fields)
    {
        var body = $$"""
            {"action":"requested","environment":"production","repository":{"full_name":"a/b"},"deployment_callback_url":"{{api.Root}}repos/a/b/actions/runs/7/deployment_protection_rule"{{fields}}}
            """;
        GitHubEvent.Read("deployment_protection_rule", Encoding.UTF8.GetBytes(body), api.Root).ShouldBe(new GitHubEvent.RuleRequested("a/b", "production", 7));
    }

    /// <summary>The number of seconds after which a rate-limited call is retried.</summary>
    private static async Task<int> DelayOfAsync(Func<Task> call)
    {
        var later = (await Should.ThrowAsync<GitHubException>(call)).ToResult().ShouldBeOfType<SendResult.TryLater>();
        later.IsRateLimited.ShouldBeTrue();
        return (int)later.RetryAfter!.Value.TotalSeconds;
    }

    private static Task WriteAsync(HttpContext context, int status, string body, string type = "application/json")
    {
        (context.Response.StatusCode, context.Response.ContentType) = (status, type);
        return context.Response.WriteAsync(body, context.RequestAborted);
    }
}
