using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Hooks;

/// <summary>Whatever goes wrong before anybody is asked, the agent reads a refusal.</summary>
public sealed class HookFailureTests
{
    private const string Call = """{"hookName":"PreToolUse","preToolUse":{"toolName":"a","parameters":{}}}""";

    [Theory]
    [InlineData(Call, "cline --url no-address", 0)]
    [InlineData("""{"hookName":"PreToolUse","preToolUse":{"toolName":"a"}}""", "cline", 0)]
    [InlineData("""{"hookName":"PreToolUse","preToolUse":{"toolName":"a","parameters":{"command":"echo \ud83d"}}}""", "cline", 0)]
    [InlineData("no JSON", "cline", 0)]
    [InlineData(Call, "cline --wait soon", 0)]
    [InlineData(Call, "--unknown cline", 0)]
    [InlineData(Call, "clin", 2)]
    public async Task Cline_reads_that_the_call_is_cancelled(string input, string line, int exit)
    {
        var run = await RunAsync(input, line);
        run.Exit.ShouldBe(exit, run.Error);
        JsonNode.Parse(run.Output)!["cancel"]!.GetValue<bool>().ShouldBeTrue();
    }

    [Theory]
    [InlineData("copilot", 0, """{"permissionDecision":"deny",""")]
    [InlineData("cursor", 0, """{"permission":"deny",""")]
    [InlineData("gemini", 0, """{"decision":"deny",""")]
    [InlineData("claude-code", 2, "")]
    [InlineData("codex", 2, "")]
    [InlineData("windsurf", 2, "")]
    public async Task Each_agent_is_refused_in_its_own_way(string agent, int exit, string beginning)
    {
        foreach (var run in (Run[])[await RunAsync("no JSON", agent), await RunAsync("{}", agent + " --wait soon")])
        {
            (run.Exit, run.Output.Length > 0).ShouldBe((exit, exit == 0));
            run.Output.ShouldStartWith(beginning);
            run.Error.ShouldContain("The tool call was denied");
        }
    }

    /// <summary>With <c>GITHUB_SHA</c>, Gemini CLI starts the hook with almost no variables.</summary>
    [Fact]
    public async Task Gemini_hook_without_a_key_names_the_cause()
    {
        await using var output = new StringWriter();
        using var input = new StringReader("""{"hook_event_name":"BeforeTool","tool_name":"a","tool_input":{}}""");
        await new CommandLine(output, TextWriter.Null, _ => null, () => new FakeService(), input).RunAsync(["hook", "gemini"]);
        var answer = JsonNode.Parse(output.ToString())!;
        answer["decision"]!.GetValue<string>().ShouldBe("deny");
        answer["reason"]!.GetValue<string>().ShouldContain("if GITHUB_SHA is set");
    }

    private static Task<Run> RunAsync(string input, string line) => Run.Async(new FakeService(), input, CancellationToken.None, ["hook", .. line.Split(' ')]);
}
