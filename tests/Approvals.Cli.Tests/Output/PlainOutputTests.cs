using System.Net;
using Approvals.Cli.Output;
using Approvals.Cli.Tests.Support;
using Spectre.Console;

namespace Approvals.Cli.Tests.Output;

/// <summary>Short IDs, rows that fit the terminal, grouped help and errors that name the fix.</summary>
public sealed class PlainOutputTests
{
    private const string Find = "GET /api/approvals/ids";
    private const string Twin = "0199bbbb-0000-7000-8000-000000000001";

    [Theory]
    [InlineData($"[\"{FakeService.Id}\"]", 0, "Deploy 4711")]
    [InlineData("[]", 1, "No request has the ID 00000001")]
    [InlineData($"[\"{FakeService.Id}\",\"{Twin}\"]", 2, Twin)]
    public async Task Short_ID_must_name_exactly_one_request(string found, int exit, string words)
    {
        var service = new FakeService().On(Find, $$"""{"items":{{found}}}""");
        service.On($"GET /api/approvals/{FakeService.Id}", FakeService.Approval());

        var run = await Run.Async(service, "show", "00000001");

        run.Exit.ShouldBe(exit, run.Error);
        (run.Output + run.Error).ShouldContain(words);
    }

    [Fact]
    public void Row_is_cut_to_the_width_of_the_terminal()
    {
        using var output = new StringWriter();
        var console = AnsiConsole.Create(new AnsiConsoleSettings { Ansi = AnsiSupport.No, Out = new AnsiConsoleOutput(output) });
        console.Profile.Width = 50;
        var table = Format.Table("Id", "Title", "Deadline");
        table.AddRow(Format.Id(Guid.Parse(Twin)), Format.Line(string.Concat(Enumerable.Repeat("Deploy 日本 ", 20))), Format.Line("in 59m"));

        console.Write(table);

        var lines = output.ToString().TrimEnd().Split('\n');
        lines.Length.ShouldBe(2);
        lines[1].ShouldMatch("^00000001 +Deploy 日本.*… +in 59m");
    }

    [Fact]
    public async Task People_are_listed_over_all_pages()
    {
        var service = new FakeService()
            .On("GET /api/people", """{"items":[{"name":"user:ann","displayName":"Ann Lee","roles":["approver"]}],"nextCursor":"b"}""")
            .On("GET /api/people", """{"items":[{"name":"user:ben","groups":["group:ops","group:dba"]}],"nextCursor":null}""");

        var run = await Run.Async(service, "person", "list");

        run.Output.ShouldMatch(@"user:ann +Ann Lee +approver\nuser:ben +group:ops, group:dba");
    }

    [Theory]
    [InlineData("run")]
    [InlineData("request")]
    public async Task Help_starts_with_the_common_options_and_loses_none(string command)
    {
        var help = (await Run.Async(new FakeService(), command, "--help")).Output;

        help.ShouldContain("Common options:\n  --policy");
        var terminal = new Terminal(TextReader.Null, TextWriter.Null, TextWriter.Null, _ => null);
        var session = new Session(terminal, _ => null, () => new FakeService());
        var options = CommandLine.Commands(session).Subcommands.Single(known => known.Name == command).Options;
        options.ShouldAllBe(option => help.Contains($" {option.Name} "));
    }

    [Fact]
    public async Task Policy_error_names_the_option()
    {
        const string Problem = """{"status":403,"code":"policy-violation","detail":"No.","errors":{"policy":["Use deploy or refunds."]}}""";
        var service = new FakeService().On("POST /api/approvals", Problem, HttpStatusCode.Forbidden, "application/problem+json");

        var run = await Run.Async(service, "request", "--title", "Deploy");

        run.Error.ShouldBe("policy-violation: --policy: No. Use deploy or refunds.\n");
    }
}
