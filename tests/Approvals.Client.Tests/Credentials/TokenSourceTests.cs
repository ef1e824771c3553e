using System.Buffers.Text;
using System.Text;
using System.Text.Json.Nodes;
using Approvals.Client.Contracts;
using Approvals.Client.Credentials;
using Approvals.Client.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Client.Tests.Credentials;

public sealed class TokenSourceTests : IAsyncLifetime
{
    private const string Secret = "the-request-token";
    private const string TokenPath = "/t?api-version=2&audience=https%3A%2F%2Fa.example%2F%3Fb%26c";

    private readonly string file = Path.GetTempFileName();
    private readonly Dictionary<string, string> environment = new(StringComparer.Ordinal);
    private readonly FakeTimeProvider time = new();
    private FakeService service = null!;
    private FakeService github = null!;
    private Guid id;

    public async Task InitializeAsync()
    {
        service = await FakeService.StartAsync();
        github = await FakeService.StartAsync();
        id = (await service.Client().CreateAsync(new CreateApproval { Title = "Deploy" })).Id;
        service.Decide(id, "approved");
        service.Requests.Clear();
        await File.WriteAllTextAsync(file, "first\n");
        environment["APPROVALS_TOKEN_FILE"] = file;
        environment["APPROVALS_OIDC_AUDIENCE"] = "unused";
        environment["ACTIONS_ID_TOKEN_REQUEST_URL"] = $"{github.Address}t?api-version=2";
        environment["ACTIONS_ID_TOKEN_REQUEST_TOKEN"] = Secret;
    }

    public async Task DisposeAsync()
    {
        File.Delete(file);
        await service.DisposeAsync();
        await github.DisposeAsync();
    }

    [Fact]
    public async Task File_is_read_for_each_call_unless_there_is_a_fixed_token()
    {
        var client = FileClient();
        await client.GetAsync(id);
        await File.WriteAllTextAsync(file, "second");
        await client.GetAsync(id);
        environment["APPROVALS_TOKEN"] = "fixed";
        await FileClient().GetAsync(id);
        TokensOf(service).ShouldBe(["first", "second", "fixed"]);
        AccessTokens.FromEnvironment(_ => "").ShouldBeNull();
    }

    [Fact]
    public async Task Wait_outlasts_a_file_that_is_missing_for_a_minute()
    {
        var started = time.GetTimestamp();
        var client = FileClient(onRetry: () =>
        {
            if (time.GetElapsedTime(started) > TimeSpan.FromMinutes(1))
                File.WriteAllText(file, "second");
        });
        await client.GetAsync(id);
        File.Delete(file);
        (await client.WaitForDecisionAsync(id)).Status.ShouldBe(ApprovalStatus.Approved);
    }

    [Theory]
    [InlineData(0, "", "is empty.")]
    [InlineData(1, "", "is empty.")]
    [InlineData(1, "Bearer abc", "must contain only the token.")]
    public async Task Wait_ends_if_the_file_stays_unusable(int maxLongPolls, string content, string problem)
    {
        await File.WriteAllTextAsync(file, content);
        var waiting = FileClient(maxLongPolls).WaitForDecisionAsync(id);
        var failure = await Should.ThrowAsync<ApprovalsException>(() => waiting.WaitAsync(Eventually.DefaultDeadline));
        failure.Code.ShouldBe(ErrorCodes.TokenUnavailable);
        failure.Message.ShouldEndWith(problem);
        failure.OutcomeUnknown.ShouldBeFalse();
    }

    [Fact]
    public async Task Wait_ends_after_two_minutes_of_refused_tokens()
    {
        var client = FileClient();
        await client.GetAsync(id);
        var started = time.GetTimestamp();
        for (var i = 0; i < 20; i++)
            service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(401, ErrorCodes.Unauthenticated));
        (await Should.ThrowAsync<ApprovalsException>(() => client.WaitForDecisionAsync(id))).Code.ShouldBe(ErrorCodes.Unauthenticated);
        time.GetElapsedTime(started).ShouldBe(TimeSpan.FromMinutes(2));
    }

    [Fact]
    public async Task Polls_that_end_at_each_expiry_never_end_the_wait()
    {
        for (var i = 0; i < 20; i++)
        {
            service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(204));
            service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(401, ErrorCodes.Unauthenticated));
        }

        (await FileClient().WaitForDecisionAsync(id)).Status.ShouldBe(ApprovalStatus.Approved);
        service.Requests.Take(4).Select(request => request.Query).ShouldBe(["?wait=0", "?wait=30", "?wait=0", "?wait=30"]);
    }

    [Fact]
    public async Task Token_in_place_of_the_path_is_not_shown()
    {
        environment["APPROVALS_TOKEN_FILE"] = "ak_secret";
        (await Should.ThrowAsync<ApprovalsException>(() => FileClient().GetAsync(id))).ToString().ShouldNotContain("ak_secret");
    }

    [Fact]
    public async Task Concurrent_calls_share_a_GitHub_token_that_is_renewed_after_half_of_its_lifetime()
    {
        var client = GitHubClient();
        var first = Issue(1);
        await Task.WhenAll(client.GetAsync(id), client.GetAsync(id));
        var second = Issue(2);
        time.Advance(TimeSpan.FromSeconds(149));
        await client.GetAsync(id);
        time.Advance(TimeSpan.FromSeconds(2));
        await client.GetAsync(id);
        TokensOf(service).ShouldBe([first, first, first, second]);
        TokensOf(github).ShouldBe([Secret, Secret]);
    }

    [Fact]
    public async Task Cancelling_replaces_a_refused_GitHub_token()
    {
        var client = GitHubClient();
        var first = Issue(1);
        await client.GetAsync(id);
        var second = Issue(2);
        service.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(401, ErrorCodes.Unauthenticated));
        await client.CancelAsync(id);
        TokensOf(service).ShouldBe([first, first, second]);
    }

    [Fact]
    public async Task Valid_token_bridges_an_outage_of_the_endpoint()
    {
        var client = GitHubClient();
        var first = Issue(1);
        await client.GetAsync(id);
        Issue(2);
        github.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503));
        time.Advance(TimeSpan.FromSeconds(200));
        await client.GetAsync(id);
        TokensOf(service).ShouldBe([first, first]);
    }

    [Fact]
    public async Task Wait_outlasts_ten_failures_of_the_endpoint_after_its_token_has_expired()
    {
        var client = service.Client(WithoutDelays() with { Token = GitHubSource().GetAsync });
        var first = Issue(1);
        await client.GetAsync(id);
        var second = Issue(2);
        for (var i = 0; i < 10; i++)
            github.PlannedMisbehaviours.Enqueue(Misbehaviour.Answer(503));
        time.Advance(TimeSpan.FromMinutes(6));

        (await client.WaitForDecisionAsync(id)).Status.ShouldBe(ApprovalStatus.Approved);

        github.PlannedMisbehaviours.ShouldBeEmpty();
        TokensOf(service).Distinct(StringComparer.Ordinal).ShouldBe([first, second]);
    }

    [Fact]
    public async Task Redirect_of_the_endpoint_is_not_followed()
    {
        github.PlannedMisbehaviours.Enqueue(Misbehaviour.Redirect(service.Address.ToString().TrimEnd('/')));
        var failure = await Should.ThrowAsync<ApprovalsException>(() => GitHubClient().GetAsync(id));
        failure.Message.ShouldContain("returned HTTP 308");
        failure.ToString().ShouldNotContain(Secret);
        service.Requests.ShouldBeEmpty();
    }

    [Fact]
    public async Task Missing_permission_is_named()
    {
        environment.Remove("ACTIONS_ID_TOKEN_REQUEST_TOKEN");
        (await Should.ThrowAsync<ApprovalsException>(() => GitHubClient().GetAsync(id))).Message.ShouldContain("id-token: write");
    }

    private static IEnumerable<string> TokensOf(FakeService server) =>
        server.Requests.Select(request => request.Headers["Authorization"]["Bearer ".Length..]);

    private string Issue(int number)
    {
        var claims = new JsonObject { ["iat"] = 1000, ["exp"] = 1300, ["jti"] = number };
        var token = $"e30.{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(claims.ToJsonString()))}.x";
        github.FixedAnswers[TokenPath] = new JsonObject { ["value"] = token };
        return token;
    }

    private GitHubTokens GitHubSource() => new("https://a.example/?b&c", environment.GetValueOrDefault, time);

    private ApprovalsClient GitHubClient() => service.Client(new ApprovalsClientOptions { Token = GitHubSource().GetAsync });

    private ApprovalsClient FileClient(int maxLongPolls = 1, Action? onRetry = null) =>
        service.Client(WithoutDelays(maxLongPolls, onRetry) with { Token = AccessTokens.FromEnvironment(environment.GetValueOrDefault) });

    /// <summary>Each retry is immediate, and advances the clock by ten seconds.</summary>
    private ApprovalsClientOptions WithoutDelays(int maxLongPolls = 1, Action? onRetry = null) => new()
    {
        MaxLongPolls = maxLongPolls,
        Time = time,
        BaseDelay = TimeSpan.Zero,
        Jitter = () =>
        {
            time.Advance(TimeSpan.FromSeconds(10));
            onRetry?.Invoke();
            return 0;
        },
    };
}
