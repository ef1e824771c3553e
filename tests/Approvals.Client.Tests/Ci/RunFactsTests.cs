using System.Diagnostics;
using System.Text.Json;
using System.Threading.Channels;
using Approvals.Client.Ci;
using Approvals.Client.Contracts;
using Approvals.Client.Tests.Support;
using Approvals.Testing;

namespace Approvals.Client.Tests.Ci;

/// <summary>The library's gate in a GitLab job with a real checkout, against the real server.</summary>
[Collection(WithService.Name)]
public sealed class RunFactsTests(ServiceProcess service) : PolicyTests(service), IAsyncLifetime
{
    private readonly DirectoryInfo checkout = Directory.CreateTempSubdirectory();
    private readonly Channel<Approval> asked = Channel.CreateUnbounded<Approval>();
    private readonly List<HttpClient> connections = [];
    private string? apiKey;
    private int actions;

    private CreateApproval Deployment => Request with { Concurrency = "production" };

    [Fact]
    public async Task Run_sends_the_starters_the_source_and_the_link()
    {
        var commit = Commit("Fix the checkout");
        var run = InJob("1", "bob").RunAsync(Deployment, ActAsync);

        var request = await NextAsync();

        (request.Initiator, request.Link).ShouldBe(("user:bob@example.com", "https://gitlab.example.com/pipelines/1"));
        request.AlsoStartedBy.ShouldBe(["user:bob"]);
        request.Source!.Commits.Select(one => (one.Id, one.Subject)).ShouldBe([(commit, "Fix the checkout")]);
        await Ann.ApproveAsync(request.Id);
        await run.WaitAsync(Eventually.DefaultDeadline);
        actions.ShouldBe(1);
    }

    [Fact]
    public async Task Rollback_to_a_revision_is_compared_with_the_live_commit_even_outside_CI()
    {
        var older = Commit("Fix the checkout");
        var live = Commit("Drop the orders");
        var first = InJob("1", "bob").RunAsync(Deployment, ActAsync);
        await Ann.ApproveAsync((await NextAsync()).Id);
        await first.WaitAsync(Eventually.DefaultDeadline);

        var rollback = InJob(pipeline: null, user: null, revision: older).RunAsync(Deployment with { Rollback = true }, ActAsync);
        var request = await Ann.ApproveAsync((await NextAsync()).Id);

        await rollback.WaitAsync(Eventually.DefaultDeadline);
        (request.Rollback, request.Source!.Commits[0].Id, actions).ShouldBe((true, older, 2));
        request.Source.Comparisons!.Select(comparison => (comparison.With, comparison.Relation)).ShouldBe([(live, CommitRelation.Behind)]);
    }

    [Fact]
    public async Task Facts_that_are_turned_off_still_include_the_starters()
    {
        Commit("Fix the checkout");
        using var stop = new CancellationTokenSource();
        var run = InJob("1", "bob", facts: "false").RunAsync(Deployment, ActAsync, cancellationToken: stop.Token);

        var request = await NextAsync();

        (request.Initiator, request.Link, request.Source).ShouldBe(("user:bob@example.com", null, null));
        await stop.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(run);
    }

    [Fact]
    public async Task Commit_during_the_wait_stops_the_action_and_leaves_the_approval_unused()
    {
        var approved = Commit("Fix the checkout");
        var run = InJob("1", "bob").RunAsync(Deployment, ActAsync);
        var request = await NextAsync();
        var later = Commit("Drop the orders");

        await Ann.ApproveAsync(request.Id);

        var refusal = await Should.ThrowAsync<ApprovalsException>(run);
        refusal.Code.ShouldBe(ErrorCodes.CheckoutMoved);
        refusal.Message.ShouldContain($"from commit {approved[..7]} to {later[..7]}");
        (actions, (await Ann.GetAsync(request.Id)).CollectedAt).ShouldBe((0, null));
    }

    [Theory]
    [InlineData(null, null)]
    [InlineData("1", "bob")]
    [InlineData("1", "carl")]
    public async Task Key_resumes_the_request_of_a_run_with_other_facts(string? firstPipeline, string? firstUser)
    {
        Commit("Fix the checkout");
        using var stop = new CancellationTokenSource();
        var first = InJob(firstPipeline, firstUser).RunAsync(Deployment, ActAsync, "build-7", stop.Token);
        var request = await NextAsync();
        await stop.CancelAsync();
        await Should.ThrowAsync<OperationCanceledException>(first);
        await Ann.ApproveAsync(request.Id);

        var resumed = InJob("2", "bob").RunAsync(Deployment, (approval, _) => Task.FromResult(approval.Id), "build-7");

        (await resumed.WaitAsync(Eventually.DefaultDeadline)).ShouldBe(request.Id);
    }

    [Fact]
    public async Task Action_that_holds_its_group_is_named_to_child_processes_while_it_runs()
    {
        var run = InJob(pipeline: null, user: null).RunAsync(Deployment, (_, _) => Task.FromResult(ParentIds()));
        var id = (await Ann.ApproveAsync((await NextAsync()).Id)).Id;

        (await run).ShouldContain($"{id}");
        ParentIds().ShouldNotContain($"{id}");

        static string ParentIds() => Environment.GetEnvironmentVariable("APPROVALS_PARENT_IDS") ?? "";
    }

    /// <summary>Only a service can name another person as the initiator.</summary>
    async Task IAsyncLifetime.InitializeAsync()
    {
        var key = await SendAsync(HttpMethod.Post, "api/keys", $$"""{"name":"{{Name}}","roles":["requester"]}""");
        apiKey = JsonElement.Parse(key).GetProperty("key").GetString();
        await SendAsync(HttpMethod.Put, $"api/policies/{Name}", $$"""{"requesters":["service:{{Name}}"],"approvers":["user:ann"]}""");
    }

    Task IAsyncLifetime.DisposeAsync()
    {
        connections.ForEach(connection => connection.Dispose());
        checkout.Delete(recursive: true);
        return Task.CompletedTask;
    }

    private Task ActAsync(Approval approval, CancellationToken cancellationToken)
    {
        actions++;
        return Task.CompletedTask;
    }

    private Task<Approval> NextAsync() => asked.Reader.ReadAsync().AsTask().WaitAsync(Eventually.DefaultDeadline);

    /// <param name="pipeline">Null for a program outside CI.</param>
    private ApprovalsClient InJob(string? pipeline, string? user, string? facts = null, string? revision = null)
    {
        var variables = new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["PATH"] = Environment.GetEnvironmentVariable("PATH"),
            ["GITLAB_CI"] = pipeline is null ? null : "true",
            ["GITLAB_USER_LOGIN"] = user,
            ["GITLAB_USER_EMAIL"] = $"{user}@example.com",
            ["CI_PIPELINE_URL"] = $"https://gitlab.example.com/pipelines/{pipeline}",
            ["APPROVAL_FACTS"] = facts,
        };
        connections.Add(new HttpClient { BaseAddress = Address });
        return new ApprovalsClient(connections[^1], new()
        {
            ApiKey = apiKey,
            OnWait = Lines.Enqueue,
            OnAsked = (request, _) => asked.Writer.TryWrite(request),
            Facts = new RunFacts(variables.GetValueOrDefault) { Directory = checkout.FullName, Scope = new SourceScope([], revision) },
        });
    }

    private string Commit(string subject)
    {
        const string Script = "git init -q && echo \"$0\" > file && git add file"
            + " && git -c user.name=Bob -c user.email=bob@example.com commit -q -m \"$0\"";
        var start = new ProcessStartInfo("sh", ["-c", $"{Script} && git rev-parse HEAD", subject])
        {
            WorkingDirectory = checkout.FullName,
            UseShellExecute = false,
            RedirectStandardOutput = true,
        };
        using var git = Process.Start(start)!;
        return git.StandardOutput.ReadToEnd().Trim();
    }
}
