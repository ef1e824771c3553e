using System.Net.Http.Json;
using System.Text.Json;
using Approvals.Cli.Tests.Support;
using Approvals.Client;
using Approvals.Client.Contracts;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Commands;

/// <summary>What the commands do with revoked and expired approvals, against the real server.</summary>
[Trait("Tier", "CI")]
public sealed class RevocationTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private static readonly string Requester = Tokens.Create("ci", ["requester"], []);
    private static readonly string Ann = Tokens.Create("ann", ["approver"], []);
    private static readonly string Operator = Tokens.Create("olivia", ["operator"], []);

    private readonly ApprovalsClient requester = new(new Uri(service.Url), Requester);
    private readonly ApprovalsClient ann = new(new Uri(service.Url), Ann);
    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-cli-");
    private readonly string workflowId = Guid.NewGuid().ToString();

    private string Marker => Path.Combine(folder.FullName, "deployed");

    public void Dispose() => folder.Delete(recursive: true);

    [Theory]
    [InlineData("revoked")]
    [InlineData("expired")]
    public async Task Show_history_and_wait_report_the_effective_status(string status)
    {
        var valid = await ApprovedAsync();
        var id = await ApprovedAsync(validForMs: status == "expired" ? 1 : null);
        if (status == "revoked")
            await ann.RevokeAsync(id, "Wrong build.");
        await LapsedAsync(id);

        (await RunAsync(Requester, "show", $"{id}")).Output.ShouldMatch($"Status +{status}\n");
        var history = (await RunAsync(Requester, "history", "--effective-status", status)).Output;
        history.ShouldMatch($"{$"{id}"[^8..]} +Deploy +{status} ");
        history.ShouldNotContain($"{valid}"[^8..]);
        var waited = await RunAsync(Requester, "wait", $"{id}");
        waited.Exit.ShouldBe(14);
        waited.Error.ShouldContain(status);
    }

    [Fact]
    public async Task Receipt_statistics_and_export_account_for_a_revocation()
    {
        var id = await ApprovedAsync();
        await ann.RevokeAsync(id, "Wrong build.");
        var verified = await Run.Async(service, Requester, ["receipt", "verify", "-"], await requester.ReceiptAsync(id));
        verified.Exit.ShouldBe(14);
        verified.Output.ShouldMatch("Outcome +revoked\nRevoked by +user:ann, ");
        (await RunAsync(Operator, "stats")).Output.ShouldMatch("Revoked +[1-9][0-9]* of the approved requests\n");

        using var http = HttpOf(Operator);
        var archive = Path.Combine(folder.FullName, "evidence.zip");
        await File.WriteAllBytesAsync(archive, await http.GetByteArrayAsync(new Uri("/api/audit/export", UriKind.Relative)));
        var export = await Run.Async(service, Operator, ["audit", "verify-export", archive, "--jwks", "-"], await requester.KeySetAsync());
        export.Exit.ShouldBe(0, export.Error);
    }

    [Fact]
    public async Task Revoking_a_covered_request_offers_to_end_its_allowance_while_that_is_active()
    {
        using var http = HttpOf(Operator);
        var policy = JsonElement.Parse("""{"approvers":["user:ann"],"allowance":{"sameAs":["/tool"],"uses":10,"forMs":3600000}}""");
        (await http.PutAsJsonAsync("/api/policies/tools", policy)).EnsureSuccessStatusCode();
        var request = new CreateApproval { Title = "Run", Policy = "tools", Context = JsonElement.Parse("""{"tool":"ls"}""") };
        var granting = await requester.CreateAsync(request);
        await ann.ApproveAsync(granting.Id, new ApproveBody { Allowance = new AllowanceGrant(10, 3_600_000) });
        var covered = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => requester.CreateAsync(request)));

        var advice = $"is still active. To end it too, run: approvals allowances --end {granting.Id}\n";
        (await RunAsync(Ann, "revoke", $"{covered[0].Id}", "--reason", "No.")).Error.ShouldEndWith(advice);
        (await RunAsync(Operator, "revoke", $"{covered[1].Id}", "--reason", "No.")).Error.ShouldEndWith(advice);
        (await RunAsync(Ann, "allowances", "--end", $"{granting.Id}")).Exit.ShouldBe(0);
        var last = await RunAsync(Ann, "revoke", $"{covered[2].Id}", "--reason", "No.");
        last.Exit.ShouldBe(0);
        last.Error.ShouldBeEmpty();
    }

    [Fact]
    public async Task Workflow_that_resumes_after_a_revocation_exits_with_14()
    {
        using var crash = new CancellationTokenSource();
        var workflow = Chain(dbaValidForMs: 3_600_000);
        var interrupted = RunWorkflowAsync(workflow, crash.Token);
        var dba = await PendingAsync("dba");
        await crash.CancelAsync();
        (await interrupted).Exit.ShouldBe(130);
        await ann.ApproveAsync(dba);
        await ann.RevokeAsync(dba, "Wrong schema.");

        var resumed = await RunWorkflowAsync(workflow, CancellationToken.None);
        resumed.Exit.ShouldBe(14, resumed.Error);
        resumed.Error.ShouldContain("Wrong schema.");
        File.Exists(Marker).ShouldBeFalse();
    }

    [Fact]
    public async Task Workflow_exits_with_the_rejection_and_not_with_the_request_that_it_cancelled()
    {
        var workflow = Chain(dbaValidForMs: 3_600_000)
            .Replace("\"dependencies\":[\"dba\"],", "", StringComparison.Ordinal)
            .Replace("[\"cto\"]", "[\"dba\",\"cto\"]", StringComparison.Ordinal);
        var running = RunWorkflowAsync(workflow, CancellationToken.None);
        var dba = await PendingAsync("dba");
        await ann.RejectAsync(await PendingAsync("cto"), new RejectBody("No."));
        (await running.WaitAsync(Eventually.DefaultDeadline)).Exit.ShouldBe(10);
        (await requester.GetAsync(dba)).Status.ShouldBe(ApprovalStatus.Cancelled);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Workflow_asks_again_for_an_indirect_approval_that_has_expired()
    {
        var running = RunWorkflowAsync(Chain(dbaValidForMs: 5_000), CancellationToken.None);
        var dba = await ann.ApproveAsync(await PendingAsync("dba"));
        var cto = await PendingAsync("cto");
        await LapsedAsync(dba.Id);
        await ann.ApproveAsync(cto);
        var again = await PendingAsync("dba");
        File.Exists(Marker).ShouldBeFalse();
        await ann.ApproveAsync(again);
        (await running).Exit.ShouldBe(0);
        File.Exists(Marker).ShouldBeTrue();
    }

    private string Chain(int dbaValidForMs) => $$$"""
        {"id":"{{{workflowId}}}","jobs":[
          {"id":"dba","type":"approval","config":{"title":"Migrate?","validForMs":{{{dbaValidForMs}}}}},
          {"id":"cto","type":"approval","dependencies":["dba"],"config":{"title":"Deploy?"}},
          {"id":"deploy","type":"deploy","dependencies":["cto"],"config":{"run":"touch '{{{Marker}}}'"}}]}
        """;

    private Task<Run> RunWorkflowAsync(string workflow, CancellationToken cancellationToken)
    {
        string[] command = ["workflow", "run", "-", "--journal", Path.Combine(folder.FullName, "journal")];
        return Run.Async(service, Requester, command, workflow, cancellationToken);
    }

    private Task<Run> RunAsync(string token, params string[] command) => Run.Async(service, token, command);

    private HttpClient HttpOf(string token) =>
        new() { BaseAddress = new Uri(service.Url), DefaultRequestHeaders = { Authorization = new("Bearer", token) } };

    private async Task<Guid> ApprovedAsync(long? validForMs = null)
    {
        var created = await requester.CreateAsync(new CreateApproval { Title = "Deploy", ValidForMs = validForMs });
        return (await ann.ApproveAsync(created.Id)).Id;
    }

    private Task LapsedAsync(Guid id) =>
        Eventually.Async(async () => (await requester.GetAsync(id)).EffectiveStatus is EffectiveStatus.Expired or EffectiveStatus.Revoked);

    private async Task<Guid> PendingAsync(string jobId)
    {
        Approval? found = null;
        await Eventually.Async(
            async () =>
            {
                found = await ann.PendingAsync(new PendingQuery(WorkflowId: workflowId)).FirstOrDefaultAsync(item => item.JobId == jobId);
                return found is not null;
            },
            because: $"{jobId} did not ask");
        return found!.Id;
    }
}
