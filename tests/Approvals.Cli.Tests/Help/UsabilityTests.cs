using System.CommandLine.Parsing;
using System.Net;
using Approvals.Cli.Arguments;
using Approvals.Cli.Help;
using Approvals.Cli.Output;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Help;

/// <summary>Help, suggestions, and the forms in which people write durations and workflows.</summary>
public sealed class UsabilityTests : IDisposable
{
    private readonly FakeService service = new();

    public void Dispose() => service.Dispose();

    [Fact]
    public void Every_example_in_the_help_is_a_valid_command_line()
    {
        foreach (var example in Examples.All)
        {
            var root = CommandLine.Commands(new Session(new Terminal(TextReader.Null, TextWriter.Null, TextWriter.Null, _ => null), _ => null, () => service));
            CommandLine.Parse(root, [.. CommandLineParser.SplitCommandLine(example.Split(" < ")[0]).Skip(1)]).Errors.ShouldBeEmpty(example);
        }
    }

    [Theory]
    [InlineData("--help", @"Everyday commands:\s+run +Request approval [\s\S]*Examples:")]
    [InlineData("help request", @"--title[\s\S]*Examples:\s+approvals request [\s\S]*10 +rejected")]
    [InlineData("version", @"^approvals version \d+\.\d+")]
    public async Task Help_and_version_need_no_server(string line, string pattern)
    {
        var run = await Run.Async(service, line.Split(' '));
        run.Exit.ShouldBe(0);
        run.Output.ShouldMatch(pattern);
    }

    [Fact]
    public async Task Overview_describes_the_everyday_commands_and_names_all_others()
    {
        var terminal = new Terminal(TextReader.Null, TextWriter.Null, TextWriter.Null, _ => null);
        var commands = CommandLine.Commands(new Session(terminal, _ => null, () => service)).Subcommands;

        var help = (await Run.Async(service, "--help")).Output;

        var described = commands.Where(command => help.Contains(command.Description!.Split('.')[0], StringComparison.Ordinal)).ToList();
        described.Select(command => command.Name).ShouldBe(["run", "request", "status", "show", "approve", "reject", "login"]);
        var named = help.Split("More commands:")[1].Split("Options:")[0].Split(' ', ',', '\n');
        commands.Except(described).Select(command => command.Name).ShouldBeSubsetOf(named);
    }

    [Theory]
    [InlineData("aprove", "approve")]
    [InlineData("key craete", "create")]
    [InlineData("request --titel x", "--title")]
    [InlineData("list --ouput json", "--output")]
    public async Task Mistyped_word_gets_a_suggestion(string line, string meant)
    {
        var run = await Run.Async(service, line.Split(' '));
        run.Exit.ShouldBe(2);
        run.Error.ShouldContain($"Did you mean '{meant}'?");
    }

    [Theory]
    [InlineData("1h30m", 5_400_000L)]
    [InlineData("1d2h3m4s5ms", 93_784_005L)]
    [InlineData("1.5h", 5_400_000L)]
    [InlineData("2H", 7_200_000L)]
    [InlineData("1H30M", 5_400_000L)]
    [InlineData(" 30s ", 30_000L)]
    [InlineData("1h30", null)]
    [InlineData("1h-30m", null)]
    [InlineData("3650d1s", null)]
    [InlineData("79228162514264337593543950335d", null)]
    public void Duration_can_have_several_units(string text, long? milliseconds) => ((long?)Duration.Parse(text, out _)?.TotalMilliseconds).ShouldBe(milliseconds);

    [Theory]
    [InlineData("// deploys\n{\"id\": \"w\", \"jobs\": [{\"id\": \"ask\", \"type\": \"approval\", /* one */ \"config\": {\"title\": \"Deploy\",},},]}")]
    [InlineData("# deploys\r\nid: w\r\njobs:\r\n  - id: ask\r\n    type: approval\r\n    config:\r\n      title: Deploy\r\n")]
    public async Task Workflow_with_comments_or_in_YAML_runs_and_prints_who_is_asked_and_where(string workflow)
    {
        var pending = System.Text.Json.Nodes.JsonNode.Parse(FakeService.Approval())!;
        pending["progress"]!["waitingOn"] = new System.Text.Json.Nodes.JsonArray();
        service.On("POST /api/approvals", pending.ToJsonString(), HttpStatusCode.Created).On($"GET /api/approvals/{FakeService.Id}/decision", FakeService.Approval("approved"));
        service.On($"POST /api/approvals/{FakeService.Id}/start", FakeService.Approval("approved"));
        var run = await Run.Async(service, workflow, CancellationToken.None, "workflow", "run", "-");
        run.Exit.ShouldBe(0, run.Error);
        run.Error.ShouldContain($"Waiting for any approver until 2026-01-31 10:00:00Z: http://service/approvals/{FakeService.Id}");
    }
}
