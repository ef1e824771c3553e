using System.Diagnostics;
using System.Text.Json.Nodes;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests;

/// <summary>Checks that a released version never ignores a newer policy field, and that its CLI keeps working.</summary>
[Collection("Under load")]
[Trait("Tier", "Soak")]
public sealed class StrictPolicyUpgradeTests : IDisposable
{
    private const string Mandatory = """ "stages":[{"rules":[{"min":1}],"mandatory":true}] """;
    private const string Enforced = """ "form":[{"name":"db","required":true}],"enforceForm":true """;
    private const string SwitchedOff = """ "stages":[{"rules":[{"min":1}],"mandatory":false}],"enforceForm":false """;

    /// <summary>Version 0.2.0 accepts this policy, and this version has warnings about it.</summary>
    private const string WithWarnings = """
        {"stages":[{"rules":[{"min":1}]},{"when":{"path":"/db","op":"eq","value":"payments"},"rules":[{"from":["user:dba"]}]}],
         "timeoutAction":"approve","form":[{"name":"db"}]}
        """;

    private static readonly Person Operator = Person.Of("olga", "operator");
    private static readonly Person Ci = Person.Of("ci", "requester");

    private readonly string policies = Directory.CreateTempSubdirectory("approvals-policies-").FullName;

    private string released = ReleasedServer.Of("0.2.0");

    public void Dispose() => Directory.Delete(policies, recursive: true);

    [Fact]
    public async Task Strict_fields_are_refused_until_no_older_node_can_run_and_the_older_CLI_sees_no_change()
    {
        await using var cluster = await TestCluster.StartReleasedAsync(2, released);
        var newer = cluster.Nodes[0].Host;
        var older = cluster.Nodes[1].Host;
        await File.WriteAllTextAsync(Path.Combine(policies, "access.json"), WithWarnings);
        (await ApplyAsync(older)).ShouldContain("access: created");
        await UpgradeAsync(cluster, newer);

        (await ApplyAsync(newer)).ShouldContain("access: unchanged");
        (await CreateAsync(newer, Mandatory)).ShouldBe(503);
        (await CreateAsync(older, Mandatory)).ShouldBe(400);
        foreach (var terms in new[] { Mandatory, Enforced })
        {
            (await PutAsync(newer, "strict", terms)).ShouldBe(503, terms);
            (await PutAsync(older, "strict", terms)).ShouldBe(400, terms);
        }

        (await PutAsync(newer, "plain", SwitchedOff)).ShouldBe(201);
        (await CreateAsync(older, """ "policy":"plain" """)).ShouldBe(201);

        await UpgradeAsync(cluster, older);
        await Eventually.Async(async () => await PutAsync(newer, "strict", $"{Mandatory},{Enforced}") == 201);
        (await CreateAsync(older, """ "policy":"strict" """)).ShouldBe(400);
        (await CreateAsync(older, """ "policy":"strict","context":{"db":"orders"} """)).ShouldBe(201);
        (await ApplyAsync(newer)).ShouldContain("access: unchanged");
        await File.WriteAllTextAsync(Path.Combine(policies, "strict.json"), $"{{{Mandatory},{Enforced}}}");
        (await ApplyAsync(newer)).ShouldContain("strict: unchanged");

        (await older.StopAsync()).ShouldBe(0, older.Output);
        older.Assembly = released;
        await Should.ThrowAsync<InvalidOperationException>(older.StartAsync);
        older.Output.ShouldContain("requires schema version 38 or later");
    }

    [Fact]
    public async Task Version_0_3_0_never_misreads_a_condition_and_its_CLI_sees_no_change()
    {
        const string Listed = """ "autoApprove":{"not":{"not":{"path":"/command","op":"runsOnly","value":["ls"]}}} """;
        const string Posix = """ "autoApprove":{"not":{"path":"/command","op":"matches","value":"rm[[:space:]]"}} """;
        const string Examples = """ "examples":[{"name":"Any","expect":{"status":"pending"}}] """;
        const string Masked = """ "context":{"db":"(sensitive)"},"autoApprove":{"path":"/db","op":"ne","value":"prod"} """;
        released = ReleasedServer.Of("0.3.0");
        await using var cluster = await TestCluster.StartReleasedAsync(2, released);
        var newer = cluster.Nodes[0].Host;
        var older = cluster.Nodes[1].Host;
        await File.WriteAllTextAsync(Path.Combine(policies, "access.json"), $$"""{"approvers":[],{{Posix}}}""");
        (await ApplyAsync(older)).ShouldContain("access: created");
        await UpgradeAsync(cluster, newer);

        (await ApplyAsync(newer)).ShouldContain("access: unchanged");
        (await CreateAsync(older, Listed)).ShouldBe(400);
        (await PutAsync(older, "exact", Listed)).ShouldBe(400);
        foreach (var terms in new[] { Listed, Posix, Examples })
            (await PutAsync(newer, "exact", terms)).ShouldBe(503, terms);
        foreach (var terms in new[] { Listed, Posix, Masked })
            (await CreateAsync(newer, terms)).ShouldBe(503, terms);

        await UpgradeAsync(cluster, older);
        await Eventually.Async(async () => await PutAsync(newer, "exact", $"{Listed},{Examples}") == 201);
        await File.WriteAllTextAsync(Path.Combine(policies, "exact.json"), $"{{{Listed},{Examples}}}");
        (await ApplyAsync(newer)).ShouldMatch("(?s)access: unchanged.*exact: unchanged");

        (await older.StopAsync()).ShouldBe(0, older.Output);
        older.Assembly = released;
        await Should.ThrowAsync<InvalidOperationException>(older.StartAsync);
        older.Output.ShouldContain("requires schema version 45 or later");
    }

    private static async Task UpgradeAsync(TestCluster cluster, HostProcess node)
    {
        (await node.StopAsync()).ShouldBe(0, node.Output);
        node.Assembly = HostProcess.CurrentAssembly;
        await node.StartAsync();
        await cluster.MendAsync();
    }

    private static async Task<int> CreateAsync(HostProcess node, string terms) =>
        (await Ci.PostAsync(node.Client, "/api/approvals", JsonNode.Parse($$"""{"title":"Deploy",{{terms}}}"""))).Status;

    private static async Task<int> PutAsync(HostProcess node, string name, string terms) =>
        (await Operator.SendAsync(node.Client, HttpMethod.Put, "/api/policies/" + name, JsonNode.Parse($"{{{terms}}}"))).Status;

    /// <summary>Runs <c>policy apply</c> with the CLI of the released version, and returns its output.</summary>
    private async Task<string> ApplyAsync(HostProcess node)
    {
        var command = $"dotnet '{Path.GetDirectoryName(released)}/cli/approvals.dll' policy apply '{policies}' 2>&1";
        var start = new ProcessStartInfo("timeout", ["120", "sh", "-c", command])
        {
            RedirectStandardOutput = true,
            UseShellExecute = false,
        };
        start.Environment["APPROVALS_URL"] = node.Client.BaseAddress!.ToString();
        start.Environment["APPROVALS_TOKEN"] = Operator.Token;
        using var process = Process.Start(start)!;
        var text = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        process.ExitCode.ShouldBe(0, text);
        return text;
    }
}
