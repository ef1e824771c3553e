using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Commands;

/// <summary>Dry runs, replays and revocations against the real server.</summary>
[Trait("Tier", "Release")]
public sealed class RoutingTests(RealService service) : IClassFixture<RealService>, IDisposable
{
    private static readonly string Shop = Tokens.Create("shop", ["requester"], []);
    private static readonly string Ann = Tokens.Create("ann", ["approver"], ["support"]);
    private static readonly string Operator = Tokens.Create("olivia", ["operator"], []);

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("approvals-routing-");

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public async Task Dry_run_shows_who_would_be_asked_and_a_rule_rejects_with_its_reason()
    {
        await SucceedsAsync(Operator, "policy", "apply", Write("tiers.json", """
            {"autoReject":[{"when":{"path":"/amount","op":"lt","value":0},"reason":"The amount is negative."}],
             "stages":[{"name":"CFO","when":{"path":"/amount","op":"gt","value":10000},"rules":[{"from":["user:cfo"]}]}]}
            """));
        string[] request = ["request", "--title", "Tiered", "--policy", "tiers", "--context"];

        var preview = await SucceedsAsync(Shop, [.. request, """{"amount":12400}""", "--dry-run"]);

        preview.ShouldContain("CFO: 1 of user:cfo");
        preview.ShouldContain("amount (12,400) is over 10,000");
        (await SucceedsAsync(Shop, "list")).ShouldNotContain("Tiered");
        (await Run.Async(service, Shop, [.. request, "{}", "--dry-run", "--wait"])).Exit.ShouldBe(2);
        var rejected = await Run.Async(service, Shop, [.. request, """{"amount":-1}""", "--wait"]);
        (rejected.Exit, rejected.Output.Contains("The amount is negative.", StringComparison.Ordinal)).ShouldBe((10, true));
    }

    [Fact]
    public async Task Automatic_approval_names_the_skipped_stages_and_calls_none_required()
    {
        await SucceedsAsync(Operator, "policy", "apply", Write("payouts.json", """
            {"autoApprove":{"path":"/amount","op":"lt","value":100},
             "stages":[{"name":"Team","rules":[{"min":1}]},
               {"name":"Compliance","when":{"path":"/country","op":"eq","value":"KP"},"rules":[{"from":["user:cco"]}]}]}
            """));
        string[] options = ["--policy", "payouts", "--context", """{"amount":50,"country":"KP"}"""];

        var preview = await SucceedsAsync(Shop, ["request", "--title", "Payout", .. options, "--dry-run"]);
        var shown = await SucceedsAsync(Shop, "show", await CreateAsync(options));

        foreach (var text in new[] { preview, shown })
        {
            text.ShouldContain("Team approval was skipped");
            text.ShouldContain("Compliance approval was skipped");
            text.ShouldNotContain("required");
        }
    }

    [Fact]
    public async Task Replay_leads_with_rejected_requests_that_the_draft_would_approve()
    {
        await SucceedsAsync(Operator, "policy", "apply", Write("refunds.json", """{"approvers":["group:support"]}"""));
        var rejected = await CreateAsync("--policy", "refunds", "--context", """{"amount":40}""");
        await SucceedsAsync(Ann, "reject", rejected, "--reason", "Fraud");
        await SucceedsAsync(Ann, "approve", await CreateAsync("--policy", "refunds", "--context", """{"amount":50}"""));
        await CreateAsync("--policy", "refunds", "--context", """{"amount":500}""");
        var draft = Write("refunds.yaml", "approvers: [group:support]\nautoApprove: {path: /amount, op: lt, value: 100}\n");

        var report = await SucceedsAsync(Operator, "policy", "replay", draft);

        report.ShouldStartWith("Warning: people rejected or revoked these");
        report.ShouldContain("2 of 3 requests would be treated differently");
        report.ShouldContain("The draft changes: autoApprove.");
        ((string?)JsonNode.Parse(await SucceedsAsync(Operator, "policy", "replay", draft, "-o", "json"))!["items"]![0]!["id"]).ShouldBe(rejected);
        (await Run.Async(service, Ann, ["policy", "replay", draft])).Exit.ShouldBe(1);
    }

    [Fact]
    public async Task Revoked_approval_ends_a_wait_and_a_retry_with_14()
    {
        string[] options = ["--approver", "group:support", "--idempotency-key", "build-7"];
        var id = await CreateAsync(options);
        await SucceedsAsync(Ann, "approve", id);

        (await SucceedsAsync(Ann, "revoke", id, "--reason", "Wrong build")).ShouldMatch("Revoked by +user:ann, .*Wrong build");

        foreach (var command in new string[][] { ["wait", id], ["request", "--title", "Refund", .. options, "--wait"] })
        {
            var run = await Run.Async(service, Shop, command);
            (run.Exit, run.Error.Contains("revoked", StringComparison.Ordinal)).ShouldBe((14, true), run.Error);
        }
    }

    [Fact]
    public async Task Workflow_stops_before_the_next_job_after_a_revocation()
    {
        var workflow = Write("workflow.json", """
            {"id":"release","jobs":[
              {"id":"gate","type":"approval","config":{"title":"Release","autoApprove":{"path":"","op":"exists"}}},
              {"id":"first","type":"revoke","dependencies":["gate"]},{"id":"second","type":"deploy","dependencies":["first"]}]}
            """);
        var revoke = $"""'{Built.ToolFolder}/approvals' revoke "$(echo "$APPROVALS_JOB_INPUTS" | grep -oE '[0-9a-f-]{"{36}"}' | head -n 1)" --reason Mistake --url {service.Url} --token {Shop}""";

        var run = await Run.Async(service, Shop, ["workflow", "run", workflow, "--command", "revoke=" + revoke, "--command", "deploy=true", "-o", "json"]);

        run.Exit.ShouldBe(14, run.Error);
        var jobs = JsonNode.Parse(run.Output)!["jobs"]!;
        new[] { "gate", "first", "second" }.Select(job => (string?)jobs[job]!["status"]).ShouldBe(["failed", "succeeded", "skipped"], run.Error);
        run.Output.ShouldContain("revoked by user:shop: Mistake");
    }

    private async Task<string> CreateAsync(params string[] options) => (string)JsonNode.Parse(await SucceedsAsync(Shop, ["request", "--title", "Refund", .. options, "-o", "json"]))!["id"]!;

    private async Task<string> SucceedsAsync(string token, params string[] args)
    {
        var run = await Run.Async(service, token, args);
        run.Exit.ShouldBe(0, run.Error);
        return run.Output;
    }

    private string Write(string name, string text)
    {
        var path = Path.Combine(folder.FullName, name);
        File.WriteAllText(path, text);
        return path;
    }
}
