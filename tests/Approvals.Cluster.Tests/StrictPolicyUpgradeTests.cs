using System.Diagnostics;
using System.Text.Json.Nodes;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests;

/// <summary>Checks that the CLI of an earlier release sees no change in its policies after the server is upgraded.</summary>
[Collection("Under load")]
[Trait("Tier", "Soak")]
public sealed class StrictPolicyUpgradeTests : IDisposable
{
    private const string Mandatory = """ "stages":[{"rules":[{"min":1}],"mandatory":true}] """;
    private const string Enforced = """ "form":[{"name":"db","required":true}],"enforceForm":true """;

    /// <summary>Version 0.2.0 accepts this policy, and this version has warnings about it.</summary>
    private const string WithWarnings = """
        {"stages":[{"rules":[{"min":1}]},{"when":{"path":"/db","op":"eq","value":"payments"},"rules":[{"from":["user:dba"]}]}],
         "timeoutAction":"approve","form":[{"name":"db"}]}
        """;

    private static readonly Person Operator = Person.Of("olga", "operator");

    private readonly string policies = Directory.CreateTempSubdirectory("approvals-policies-").FullName;

    private string released = ReleasedServer.Of("0.2.0");

    public void Dispose() => Directory.Delete(policies, recursive: true);

    [Fact]
    public Task CLI_of_0_2_0_sees_no_change_in_warnings_and_strict_fields() =>
        ShouldSeeNoChangeAsync(WithWarnings, $"{Mandatory},{Enforced}");

    [Fact]
    public Task CLI_of_0_3_0_sees_no_change_in_conditions_and_examples()
    {
        const string Listed = """ "autoApprove":{"not":{"not":{"path":"/command","op":"runsOnly","value":["ls"]}}} """;
        const string Posix = """ "autoApprove":{"not":{"path":"/command","op":"matches","value":"rm[[:space:]]"}} """;
        const string Examples = """ "examples":[{"name":"Any","expect":{"status":"pending"}}] """;
        released = ReleasedServer.Of("0.3.0");
        return ShouldSeeNoChangeAsync($$"""{"approvers":[],{{Posix}}}""", $"{Listed},{Examples}");
    }

    /// <param name="earlier">A policy that the released server stores.</param>
    /// <param name="newerTerms">The fields of a policy that only the upgraded server accepts.</param>
    private async Task ShouldSeeNoChangeAsync(string earlier, string newerTerms)
    {
        await using var site = await NodesOnDatabase.PostgresAsync();
        site.Assembly = released;
        var node = await site.StartNodeAsync();
        await File.WriteAllTextAsync(Path.Combine(policies, "access.json"), earlier);
        (await ApplyAsync(node)).ShouldContain("access: created");
        (await node.StopAsync()).ShouldBe(0, node.Output);

        node.Assembly = HostProcess.CurrentAssembly;
        await node.StartAsync();

        (await PutAsync(node, "newer", newerTerms)).ShouldBe(201);
        await File.WriteAllTextAsync(Path.Combine(policies, "newer.json"), $"{{{newerTerms}}}");
        (await ApplyAsync(node)).ShouldMatch("(?s)access: unchanged.*newer: unchanged");
    }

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
