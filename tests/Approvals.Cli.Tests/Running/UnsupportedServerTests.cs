using Approvals.Cli.Tests.Support;
using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>The CLI and the library refuse a 0.7.0 server, even if that server approves.</summary>
[Trait("Tier", "Release")]
public sealed class UnsupportedServerTests : IAsyncLifetime
{
    private const string TooOld = "The server is older than version 0.8.0, which this client requires. "
        + "Upgrade the server, or use a client of the server's version.";

    private readonly RealService service = new() { Assembly = ReleasedServer.Predecessor };

    public Task InitializeAsync() => service.InitializeAsync();

    public Task DisposeAsync() => service.DisposeAsync();

    [Fact]
    public async Task Commands_fail_with_one_error_and_run_nothing()
    {
        using var scripts = new RunScripts(service);
        var id = await CreateApprovedAsync(scripts);
        scripts.Folder.Write("w.json", """
            {"id":"w","jobs":[{"id":"gate","type":"approval","config":{"title":"Deploy","approvers":["group:ops"]}},
              {"id":"deploy","type":"step","dependencies":["gate"],"config":{"run":"touch deployed"}}]}
            """);
        string[] commands =
        [
            $"{RunScripts.Ask} -- touch deployed",
            $"{RunSourceTests.Shop}{RunScripts.Ask} --concurrency shop -- touch ../deployed",
            "approvals request --title Deploy --approver group:ops --wait",
            "approvals workflow run w.json",
            $"approvals wait {id}",
            $"approvals show {id}",
            $"approvals cancel {id}",
            "approvals list -o json",
            "approvals status",
        ];

        foreach (var command in commands)
        {
            var run = await scripts.RunAsync(command);
            run.Exit.ShouldBe(ExitCodes.Error, $"{command}: {run.Error}");
            run.Error.ShouldContain(TooOld, customMessage: command);
        }

        File.Exists(scripts.Folder.PathOf("deployed")).ShouldBeFalse();
    }

    [Theory]
    [InlineData("--service shop")]
    [InlineData("--concurrency shop --rollback")]
    public async Task Option_that_the_server_does_not_know_is_refused_and_runs_nothing(string options)
    {
        using var scripts = new RunScripts(service);

        var run = await scripts.RunAsync($"{RunScripts.Ask} {options} -- echo deployed");

        (run.Exit, run.Output).ShouldBe((ExitCodes.Error, ""), run.Error);
        run.Error.ShouldContain("Unknown field");
    }

    [Fact]
    public async Task Library_fails_with_one_error_and_runs_nothing()
    {
        using var scripts = new RunScripts(service);
        var id = await CreateApprovedAsync(scripts);
        var client = Requester();
        var request = new CreateApproval { Title = "Deploy" };
        Func<Task>[] calls =
        [
            () => client.RunAsync(request, (_, _) => throw new InvalidOperationException("The action ran.")),
            () => client.AskAsync(request),
            () => client.StartAsync(id),
            () => client.EnsureApprovedAsync(id),
            () => client.WaitForDecisionAsync(id),
            () => client.HistoryAsync().ToListAsync().AsTask(),
        ];

        foreach (var call in calls)
        {
            var failure = await Should.ThrowAsync<ApprovalsException>(call);
            (failure.Code, failure.Message, failure.OutcomeUnknown).ShouldBe((ErrorCodes.ServerTooOld, TooOld, false));
        }

        ((string?)(await scripts.Ann.GetAsync($"{id}"))["collectedAt"]).ShouldBeNull();
    }

    private ApprovalsClient Requester() => new(new Uri(service.Url), Tokens.Create("ci", ["requester"], []));

    private async Task<Guid> CreateApprovedAsync(RunScripts scripts)
    {
        var request = new CreateApproval { Title = "Deploy", Approvers = ["group:ops"] };
        await Should.ThrowAsync<ApprovalsException>(() => Requester().CreateAsync(request));
        var id = (string)(await scripts.Ann.GetAsync("pending"))["items"]![0]!["id"]!;
        await scripts.Ann.ApproveAsync(id);
        return Guid.Parse(id);
    }
}
