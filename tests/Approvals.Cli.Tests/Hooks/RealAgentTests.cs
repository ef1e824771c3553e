using System.Text.Json;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Hooks;

/// <summary>The real coding agents with the generated settings, the real service and a scripted model, in a network namespace that has only loopback.</summary>
[Trait("Tier", "Release")]
public sealed class RealAgentTests
{
    private static readonly string[] Approved = ["approval", "edit-approval"];
    private static readonly string[] ApprovedSetups = ["two-hooks", "github-login"];
    private static readonly string[] GatedSetups = ["subfolder", "settings-comment", "invalid-setting", "managed"];
    private static readonly string[] Pending = ["rejection", "edit-rejection", "timeout", "hook-sigterm", "service-sigterm"];
    private static readonly string[] OverCommand = ["missing-binary", "hook-sigterm"];
    private static readonly string[] OverHttp = ["unknown-agent", "invalid-wait", "oversized-edit"];
    private static readonly (string Situation, string Words) Rewriting = ("rewriting-hook", "--acknowledge '");
    private static readonly (string Situation, string Words) HookComment = ("hook-comment", "invalid at line 1");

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
        var failedChecks = FailedChecksOf(agent).ToDictionary(StringComparer.Ordinal);
        var isHttp = agent.EndsWith("-http", StringComparison.Ordinal);
        string[] setups = isHttp ? [] : [.. GatedSetups.Union(failedChecks.Keys, StringComparer.Ordinal), "two-hooks"];
        setups = [.. setups.Where(setup => (agent, setup) != ("cline", "managed"))];
        string[] situations =
        [
            .. Approved, "rejection", "edit-rejection", "timeout", "revoked-key", .. isHttp ? OverHttp : OverCommand, .. setups,
            .. agent == "gemini" ? ["github-login", "github-no-login"] : Array.Empty<string>(), "service-sigterm", "service-down",
        ];
        var results = await RunAsync(agent, situations);
        foreach (var (situation, result) in situations.Zip(results))
        {
            if (failedChecks.TryGetValue(situation, out var words))
            {
                result.GetProperty("checkExit").GetInt32().ShouldBe(1, result.GetRawText());
                result.GetProperty("checkOutput").ToString().ShouldContain(words);
                continue;
            }

            if (GatedSetups.Contains(situation))
                result.GetProperty("checkExit").GetInt32().ShouldBe(0, result.GetRawText());
            bool Has(string name) => result.GetProperty(name).GetBoolean();
            var isApproved = Approved.Contains(situation) || ApprovedSetups.Contains(situation);
            var isAsked = isApproved || Pending.Contains(situation) || GatedSetups.Contains(situation);
            (Has("called"), Has("exited"), Has("asked"), Has("marker")).ShouldBe((true, true, isAsked, isApproved), result.GetRawText());
            Has("namesCause").ShouldBe(situation == "github-no-login", result.GetRawText());
            if (situation == "two-hooks")
                result.GetProperty("requests").GetInt32().ShouldBe(1, result.GetRawText());
            if (commentedSituations.Contains(situation))
                Has("comment").ShouldBeTrue(result.GetRawText());
        }
    }

    /// <summary>With the default hook, the check names the gap. With the managed hook, the gap is closed.</summary>
    [Theory]
    [InlineData("project-sources", "--setting-sources")]
    [InlineData("restricted", "--restricted")]
    [InlineData("skill", "inside a skill")]
    public async Task Way_around_the_hook_of_Claude_Code_is_named_or_closed(string situation, string words)
    {
        var results = await RunAsync("claude-code", [situation, "managed-" + situation]);

        var (open, closed) = (results[0], results[1]);
        open.GetProperty("checkOutput").ToString().ShouldContain(words);
        open.GetProperty("marker").GetBoolean().ShouldBeTrue("the warning would be wrong otherwise: " + open.GetRawText());
        closed.GetProperty("checkExit").GetInt32().ShouldBe(0, closed.GetRawText());
        var lines = closed.GetProperty("checkOutput").ToString().Split('\n');
        var warnings = lines.SkipWhile(line => line != "Warnings:").Skip(1).TakeWhile(line => line.Length > 0);
        warnings.ShouldHaveSingleItem().ShouldContain("only the first source of managed settings");
        bool Has(string name) => closed.GetProperty(name).GetBoolean();
        (Has("called"), Has("asked"), Has("marker")).ShouldBe((true, true, false), closed.GetRawText());
    }

    [Theory]
    [InlineData("claude-code")]
    [InlineData("claude-code-http")]
    public async Task Agent_asks_again_with_a_suggestion_and_only_the_corrected_call_runs(string agent)
    {
        var result = (await RunAsync(agent, ["suggestion"]))[0];

        var outcomes = result.GetProperty("outcomes").EnumerateArray().Select(outcome => outcome.GetString());
        outcomes.ShouldBe(["changes-requested", "approved"], result.GetRawText());
        bool Has(string name) => result.GetProperty(name).GetBoolean();
        (Has("exited"), Has("comment"), Has("marker"), Has("corrected")).ShouldBe((true, true, false, true), result.GetRawText());
    }

    private static async Task<List<JsonElement>> RunAsync(string agent, string[] situations)
    {
        var folder = Path.Combine(Built.Root, "tests/coding-agents");
        Directory.Exists(Path.Combine(folder, "node_modules")).ShouldBeTrue("run 'npm ci' in tests/coding-agents, or ./test --release");
        using var shell = new Shell(
            $"""exec unshare --map-root-user --net --pid --fork --kill-child --mount-proc node "$FOLDER/run.mjs" "$HOST" "$CLI" {agent} {string.Join(' ', situations)}""",
            ("FOLDER", folder), ("HOST", TestedPrograms.Server), ("CLI", Built.ToolFolder), ("SIGNING_KEY", Tokens.SigningKey), ("OPERATOR_TOKEN", Tokens.Create("ann", ["approver", "operator"], [])));
        var run = await shell.EndAsync(TimeSpan.FromMinutes(15));
        run.Exit.ShouldBe(0, run.Error);

        var results = run.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonElement.Parse(line)).ToList();
        results.Select(result => result.GetProperty("situation").GetString()).ShouldBe(situations);
        return results;
    }

    /// <summary>The situations in which <c>hook check</c> must fail, with words of its report.</summary>
    private static (string Situation, string Words)[] FailedChecksOf(string agent) => agent switch
    {
        "claude-code" =>
        [
            Rewriting, HookComment, ("disabled", "claude plugin enable"),
            ("shared-invalid-setting", "Claude Code reports a mistake at line 3"),
        ],
        "codex" =>
        [
            Rewriting, ("settings-comment", "invalid at line 1"), ("invalid-setting", "cleanupPeriodDays at line 2"),
            ("disabled", "Codex does not load the hook"), ("untrusted", "it is not trusted"),
        ],
        "copilot" => [Rewriting, HookComment, ("disabled", "disables hooks")],
        "gemini" => [Rewriting, HookComment, ("disabled", "does not load the extension")],
        "cline" => [Rewriting],
        _ => [],
    };
}
