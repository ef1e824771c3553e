using System.Text.Json;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Hooks;

/// <summary>The real coding agents with the generated settings, the real service and a scripted model, in a network namespace that has only loopback.</summary>
[Trait("Tier", "System")]
public sealed class RealAgentTests
{
    private static readonly string[] Approved = ["approval", "edit-approval"];
    private static readonly string[] Pending = ["rejection", "edit-rejection", "timeout", "hook-sigterm", "service-sigterm"];
    private static readonly string[] OverCommand = ["missing-binary", "hook-sigterm"];
    private static readonly string[] OverHttp = ["unknown-agent", "invalid-wait", "oversized-edit"];

    /// <param name="commentedSituations">The situations in which the agent passes the approver's comment to the model.</param>
    [Theory]
    [InlineData("claude-code", "approval", "rejection")]
    [InlineData("claude-code-http", "approval", "rejection")]
    [InlineData("codex", "approval", "rejection")]
    [InlineData("copilot", "approval", "rejection")]
    [InlineData("gemini", "rejection")]
    [InlineData("cline", "approval")]
    public async Task Only_an_approval_creates_the_marker_file(string agent, params string[] commentedSituations)
    {
        var folder = Path.Combine(Built.Root, "tests/coding-agents");
        Directory.Exists(Path.Combine(folder, "node_modules")).ShouldBeTrue("run 'npm ci' in tests/coding-agents first; ./test --system does");
        string[] situations =
            [.. Approved, "rejection", "edit-rejection", "timeout", "revoked-key", .. agent.EndsWith("-http", StringComparison.Ordinal) ? OverHttp : OverCommand, "service-sigterm", "service-down"];
        using var shell = new Shell(
            $"""exec unshare --map-root-user --net --pid --fork --kill-child --mount-proc node "$FOLDER/run.mjs" "$HOST" "$CLI" {agent} {string.Join(' ', situations)}""",
            ("FOLDER", folder), ("HOST", Built.Host), ("CLI", Built.ToolFolder), ("SIGNING_KEY", Tokens.SigningKey), ("OPERATOR_TOKEN", Tokens.Create("ann", ["approver", "operator"], [])));
        var run = await shell.EndAsync(TimeSpan.FromMinutes(15));
        run.Exit.ShouldBe(0, run.Error);

        var results = run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonElement.Parse(line)).ToList();
        results.Select(result => result.GetProperty("situation").GetString()).ShouldBe(situations);
        foreach (var (situation, result) in situations.Zip(results))
        {
            bool Has(string name) => result.GetProperty(name).GetBoolean();
            var isApproved = Approved.Contains(situation);
            (Has("called"), Has("exited"), Has("asked"), Has("marker")).ShouldBe((true, true, isApproved || Pending.Contains(situation), isApproved), result.GetRawText());
            if (commentedSituations.Contains(situation))
                Has("comment").ShouldBeTrue(result.GetRawText());
        }
    }
}
