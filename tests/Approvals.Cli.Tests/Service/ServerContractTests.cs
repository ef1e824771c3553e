using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Service;

/// <summary>The tool in this process against the real server, for what a fake could get wrong in the same way as the tool.</summary>
[Trait("Tier", "CI")]
public sealed class ServerContractTests(RealService service) : IClassFixture<RealService>
{
    private static readonly string Requester = Tokens.Create("ci", ["requester"], []);
    private static readonly string Ann = Tokens.Create("ann", ["approver"], ["ops"]);
    private static readonly string Operator = Tokens.Create("olivia", ["operator"], []);

    [Fact]
    public async Task Operator_creates_a_key_reads_the_statistics_and_proves_a_decision()
    {
        var key = await JsonAsync(Operator, "key", "create", "ci", "--role", "requester");
        var id = IdOf(await JsonAsync((string)key["key"]!, "request", "--title", "Deploy 4716"));
        await OutputAsync(Ann, "approve", id);
        var verified = await Run.Async(service, Operator, ["receipt", "verify", "-"], await OutputAsync(Operator, "receipt", "get", id));
        verified.Exit.ShouldBe(0, verified.Error);
        verified.Output.ShouldContain("Signature  valid");
        (await OutputAsync(Operator, "audit", "show", id)).ShouldContain("vote-cast");
        (await OutputAsync(Operator, "history", "--requester", "service:ci")).ShouldContain("approved  ann");
        (await OutputAsync(Operator, "stats")).ShouldContain("Outcomes");
        (await OutputAsync(Operator, "cluster", "status")).ShouldContain("Pending approvals");
        (await OutputAsync(Operator, "template", "preview", "approval-requested", "--part", "subject", "--approval", id)).ShouldContain("Deploy 4716");
        await OutputAsync(Operator, "key", "revoke", IdOf(key));
        await OutputAsync(Operator, "key", "list");
    }

    [Fact]
    public async Task Policy_files_are_applied_as_one_change_and_an_unbound_requester_is_named()
    {
        var folder = Directory.CreateTempSubdirectory("approvals-cli-").FullName;
        try
        {
            await WriteAsync("\"service:moved\", \"service:first\"", "\"service:second\"");
            await OutputAsync(Operator, "policy", "apply", folder);
            await WriteAsync("\"service:third\"", "\"service:second\", \"service:moved\"");

            var applied = await Run.Async(service, Operator, ["policy", "apply", folder]);

            applied.Exit.ShouldBe(0, applied.Error);
            applied.Error.ShouldContain("no policy binds service:first.");
            applied.Error.ShouldNotContain("binds service:moved");
            applied.Error.ShouldNotContain("one at a time");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }

        Task WriteAsync(params string[] requesters) => Task.WhenAll(requesters.Select((names, number) => File.WriteAllTextAsync(
            Path.Combine(folder, $"batch-{number}.json"), $$"""{"requesters": [{{names}}], "approvers": ["group:ops"]}""")));
    }

    [Fact]
    public async Task Run_under_the_policy_of_a_file_gets_its_token_after_its_approval()
    {
        var folder = Directory.CreateTempSubdirectory("approvals-cli-").FullName;
        try
        {
            await File.WriteAllTextAsync(
                Path.Combine(folder, "deployer.json"), """{"requesters": ["service:deployer"], "approvers": ["group:ops"], "validForMs": 600000, "audiences": ["vault"],}""");
            var check = await Run.Async(service, Operator, ["policy", "apply", folder, "--check"]);
            check.Exit.ShouldNotBe(0);
            check.Output.ShouldContain("deployer: would be created\n");
            await OutputAsync(Operator, "policy", "apply", folder);
            (await OutputAsync(Operator, "policy", "apply", folder, "--check")).ShouldContain("deployer: unchanged\n");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }

        var key = (string)(await JsonAsync(Operator, "key", "create", "deployer", "--role", "requester"))["key"]!;
        var id = IdOf(await JsonAsync(key, "request", "--title", "Deploy 4723", "--initiator", "user:bob"));
        (await Run.Async(service, key, ["redeem", id, "--audience", "vault"])).Error.ShouldStartWith("not-decided: ");
        await OutputAsync(Ann, "approve", id);
        (await OutputAsync(key, "redeem", id, "--audience", "vault")).ShouldMatch(@"^eyJ[\w-]+\.[\w-]+\.[\w-]+\n$");
        var shown = await OutputAsync(Operator, "show", id);
        foreach (var line in (string[])["Policy +deployer, version 1", "Started by +user:bob, as reported by service:deployer", "Redeemed for +vault"])
            shown.ShouldMatch(line + "\n");
    }

    [Fact]
    public async Task Same_key_creates_a_new_request_after_the_approval_has_expired()
    {
        string[] request = ["request", "--title", "Deploy 4724", "--approver", "group:ops", "--valid-for", "1ms", "--idempotency-key", "build-4724"];
        var first = IdOf(await JsonAsync(Requester, request));
        await OutputAsync(Ann, "approve", first);
        await Eventually.Async(async () => (await Run.Async(service, Requester, ["wait", first])).Exit == 14, TimeSpan.FromSeconds(60), "the approval did not expire");
        var second = await JsonAsync(Requester, request);
        ((string?)second["status"]).ShouldBe("pending");
        IdOf(second).ShouldNotBe(first);
        IdOf(await JsonAsync(Requester, request)).ShouldBe(IdOf(second));
    }

    [Fact]
    public async Task Hook_allows_the_call_after_an_approval()
    {
        var hook = Run.Async(
            service, Requester, ["hook", "claude-code", "--approver", "group:ops"], """{"hook_event_name":"PermissionRequest","tool_name":"Bash","tool_input":{"command":"npm test"}}""");
        JsonNode? asked = null;
        await Eventually.Async(
            async () => (asked = (await JsonAsync(Ann, "list"))["items"]!.AsArray().FirstOrDefault(item => (string?)item!["workflowId"] == "claude-code")) is not null,
            TimeSpan.FromSeconds(60), "the hook created no request");
        await OutputAsync(Ann, "approve", IdOf(asked!));
        (await hook).Output.ShouldContain("\"behavior\":\"allow\"");
    }

    private static string IdOf(JsonNode node) => (string)node["id"]!;

    private async Task<JsonNode> JsonAsync(string token, params string[] args) => JsonNode.Parse(await OutputAsync(token, [.. args, "-o", "json"]))!;

    private async Task<string> OutputAsync(string token, params string[] args)
    {
        var run = await Run.Async(service, token, args);
        run.Exit.ShouldBe(0, run.Error);
        return run.Output;
    }
}
