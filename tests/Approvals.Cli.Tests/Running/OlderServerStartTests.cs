using System.Text.Json;
using Approvals.Cli.Tests.Support;
using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Running;

/// <summary>Server 0.5.0 has no <c>start</c>, and lets a used approval be collected during a freeze.</summary>
[Trait("Tier", "System")]
public sealed class OlderServerStartTests : IAsyncLifetime
{
    private static readonly string Operator = Tokens.Create("olga", ["operator"], []);

    private readonly RealService service = new() { Assembly = ReleasedServer.Of("0.5.0") };

    public Task InitializeAsync() => service.InitializeAsync();

    public Task DisposeAsync() => service.DisposeAsync();

    [Fact]
    public async Task Command_runs_once_and_a_rejection_stays_uncollected()
    {
        using var scripts = new RunScripts(service);
        var command = $"{RunScripts.Ask} --idempotency-key build-7 -- echo deployed";
        var (first, _) = await scripts.ApproveAfterAsync(command, "true");
        (first.Exit, first.Output).ShouldBe((0, "deployed\n"), first.Error);
        (await scripts.RunAsync(command)).Exit.ShouldBe(14);

        var client = new ApprovalsClient(new Uri(service.Url), Tokens.Create("ci", ["requester"], []));
        var id = (await client.CreateAsync(new CreateApproval { Title = "Deploy" })).Id;
        await client.CancelAsync(id);
        (await Should.ThrowAsync<ApprovalsException>(() => client.StartAsync(id))).Code.ShouldBe(ErrorCodes.NotApproved);
        await client.CollectAsync(id);
    }

    [Fact]
    public async Task Gate_in_a_concurrency_group_asks_again()
    {
        using var scripts = new RunScripts(service);
        scripts.Folder.Write("deploy.sh", "true");
        scripts.Folder.Write("w.json", """
            {"id":"w","jobs":[{"id":"gate","type":"approval","config":{"title":"Deploy","approvers":["group:ops"],"concurrency":"shop"}},
              {"id":"deploy","type":"step","dependencies":["gate"],"config":{"run":"sh deploy.sh"}}]}
            """);
        using var workflow = scripts.Start("approvals workflow run w.json");
        var first = await Approver.IdInAsync(workflow);

        scripts.Folder.Write("deploy.sh", "touch deployed");
        await scripts.Ann.ApproveAsync(first);
        await scripts.Ann.ApproveAsync(await Approver.NextIdInAsync(workflow, first));

        var run = await workflow.EndAsync();
        (run.Exit, File.Exists(scripts.Folder.PathOf("deployed"))).ShouldBe((0, true), run.Error);
    }

    [Theory]
    [InlineData($"{RunScripts.Ask} --concurrency shop -- true")]
    [InlineData("approvals request --title Deploy --approver group:ops --concurrency shop --wait")]
    [InlineData("approvals workflow run ../w.json")]
    public async Task Request_from_a_checkout_is_created_without_its_source(string command)
    {
        using var scripts = new RunScripts(service);
        scripts.Folder.Write("w.json", """
            {"id":"w","jobs":[{"id":"gate","type":"approval","config":{"title":"Deploy","approvers":["group:ops"],"concurrency":"shop"}}]}
            """);

        var (run, _) = await scripts.ApproveAfterAsync(RunSourceTests.Shop + command, "true");

        run.Exit.ShouldBe(0, run.Error);
    }

    [Fact]
    public async Task Later_job_waits_for_a_freeze_that_began_after_the_first()
    {
        using var scripts = new RunScripts(service);
        scripts.Folder.Write("w.json", """
            {"id":"w","jobs":[{"id":"gate","type":"approval","config":{"title":"Deploy","approvers":["group:ops"]}},
              {"id":"first","type":"step","dependencies":["gate"],
               "config":{"run":"APPROVALS_TOKEN=$OPERATOR approvals freeze start --reason Incident -o json > freeze.log"}},
              {"id":"second","type":"step","dependencies":["first"],"config":{"run":"touch deployed"}}]}
            """);
        using var workflow = scripts.Start("approvals workflow run w.json", ("OPERATOR", Operator));
        await scripts.Ann.ApproveAsync(await Approver.IdInAsync(workflow));

        await workflow.SaysAsync("On hold for a freeze: Incident");
        File.Exists(scripts.Folder.PathOf("deployed")).ShouldBeFalse();
        var freeze = JsonElement.Parse(await File.ReadAllTextAsync(scripts.Folder.PathOf("freeze.log"))).GetProperty("id").ToString();
        (await Run.Async(service, Operator, ["freeze", "lift", freeze])).Exit.ShouldBe(0);

        var run = await workflow.EndAsync();
        (run.Exit, File.Exists(scripts.Folder.PathOf("deployed"))).ShouldBe((0, true), run.Error);
    }
}
