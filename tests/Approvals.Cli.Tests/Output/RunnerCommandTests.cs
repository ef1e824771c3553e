using System.CommandLine;
using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Approvals.Cli.Output;
using Approvals.Cli.Tests.Support;
using Approvals.Client.Contracts;

namespace Approvals.Cli.Tests.Output;

/// <summary>No text that the CLI prints is a command for a CI runner. The tests discover fields and commands.</summary>
public sealed class RunnerCommandTests
{
    private const string Text = "::error::a ##vso[task.setvariable variable=x]1\n  ::error::b ###[error]c\r::error::d";
    private const string Path = $"/api/approvals/{FakeService.Id}";

    private static readonly JsonSerializerOptions Contracts = JsonSerializerOptions.Web;

    [Theory]
    [InlineData("show", FakeService.Id)]
    [InlineData("wait", FakeService.Id)]
    [InlineData("request", "--title", "Deploy", "--approver", "group:ops", "--wait")]
    [InlineData("list")]
    [InlineData("history")]
    public async Task Every_field_of_a_request_stays_text(params string[] arguments)
    {
        var run = await Run.Async(ServiceWith(FilledApproval()), arguments);

        run.Output.ShouldContain("## vso[task.setvariable", Case.Sensitive, run.Error);
        ShouldBeText(run.Output + run.Error);
    }

    [Fact]
    public async Task Json_keeps_its_value()
    {
        var approval = FilledApproval();

        var run = await Run.Async(ServiceWith(approval), "show", FakeService.Id, "-o", "json");

        ShouldBeText(run.Output);
        JsonNode.DeepEquals(JsonNode.Parse(run.Output), approval).ShouldBeTrue(run.Output);
    }

    [Fact]
    public async Task Usage_error_of_every_command_stays_text()
    {
        var terminal = new Terminal(TextReader.Null, TextWriter.Null, TextWriter.Null, _ => null);
        var root = CommandLine.Commands(new Session(terminal, _ => null, () => new FakeService(), time: null));
        foreach (var words in PathsBelow(root))
        {
            var run = await Run.Async(new FakeService(), [.. words, "--output", Text]);
            ShouldBeText(run.Output + run.Error);
        }

        static IEnumerable<string[]> PathsBelow(Command parent) => parent.Subcommands
            .SelectMany(command => PathsBelow(command).Prepend([]).Select(rest => (string[])[command.Name, .. rest]));
    }

    [Fact]
    public async Task Error_of_the_server_stays_text()
    {
        var service = new FakeService().Refuse($"GET {Path}", HttpStatusCode.Conflict, "frozen", Text);

        var run = await Run.Async(service, "show", FakeService.Id);

        run.Error.ShouldContain("## vso[");
        ShouldBeText(run.Error);
    }

    [Fact]
    public void Command_stays_text_wherever_a_write_or_a_line_ends()
    {
        for (var end = 0; end < Text.Length; end++)
        {
            foreach (var between in (string[])["", "\n"])
            {
                using var log = new StringWriter();
                using var writer = new LogWriter(log);
                writer.Write(Text[..end]);
                writer.Write(between);
                writer.Write(Text[end..]);
                ShouldBeText(log.ToString());
            }
        }
    }

    [Theory]
    [InlineData("""{"a":"##vso[x]","b":"###vso[x] ####[x] \\##[x]"}""")]
    [InlineData("""["#####vso[x]"]""")]
    public void Any_json_document_keeps_its_value(string json)
    {
        using var log = new StringWriter();
        using var writer = new LogWriter(log);

        writer.WriteLine(json);

        ShouldBeText(log.ToString());
        JsonNode.DeepEquals(JsonNode.Parse(log.ToString()), JsonNode.Parse(json)).ShouldBeTrue(log.ToString());
    }

    [Fact]
    public void Only_the_terminal_and_the_MCP_transport_use_the_console()
    {
        string[] uses = ["Console.Out", "Console.Error", "Console.Write", "Console.OpenStandardOutput", "Console.OpenStandardError"];
        var files = Directory.EnumerateFiles($"{Built.Root}/src/Approvals.Cli", "*.cs", SearchOption.AllDirectories)
            .Where(file => uses.Any(File.ReadAllText(file).Contains));

        files.Select(System.IO.Path.GetFileName).ShouldBe(["McpCommand.cs", "Program.cs", "Terminal.cs"], ignoreOrder: true);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Output_of_a_job_reaches_the_runner_unchanged()
    {
        using var folder = new ScratchFolder();
        folder.Write("w.json", """{"id":"w","jobs":[{"id":"build","type":"build","config":{"run":"echo '##vso[task.progress]1'"}}]}""");

        var run = await Shell.RunAsync($"cd '{folder.Root}'; approvals workflow run w.json", ("APPROVALS_URL", "http://127.0.0.1:1"));

        run.Error.ShouldContain("build: running: ##vso[task.progress]1\n");
    }

    private static void ShouldBeText(string log)
    {
        log.ShouldNotMatch(@"##[A-Za-z]*\[");
        log.Split('\n', '\r').ShouldAllBe(line => !line.TrimStart().StartsWith("::", StringComparison.Ordinal));
    }

    private static FakeService ServiceWith(JsonNode approval)
    {
        var json = JsonText.Of(approval);
        var page = $$"""{"items":[{{json}}],"nextCursor":null}""";
        return new FakeService()
            .On("POST /api/approvals", json)
            .On($"GET {Path}", json)
            .On($"GET {Path}/decision", json)
            .On("GET /api/approvals/pending", page)
            .On("GET /api/approvals/history", page);
    }

    private static JsonNode FilledApproval()
    {
        var approval = Filled(typeof(Approval))!;
        approval["status"] = "rejected";
        approval["effectiveStatus"] = "rejected";
        approval["decision"]!["outcome"] = "rejected";
        return approval;
    }

    /// <summary>A value of a contract type in which every string is <see cref="Text"/>.</summary>
    private static JsonNode? Filled(Type declared)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        var info = Contracts.GetTypeInfo(type);
        if (info.Kind == JsonTypeInfoKind.Enumerable)
            return new JsonArray(Filled(info.ElementType!));
        if (info.Kind == JsonTypeInfoKind.Dictionary)
            return new JsonObject { [Text] = Filled(info.ElementType!) };
        if (info.Kind == JsonTypeInfoKind.Object)
        {
            var members = info.Properties.Where(member => member.Set is not null && !member.IsExtensionData);
            return new JsonObject(members.Select(member => KeyValuePair.Create(member.Name, Filled(member.PropertyType))));
        }

        if (type == typeof(string))
            return Text;
        if (type == typeof(JsonElement))
            return new JsonObject { [Text] = Text };
        if (type == typeof(Guid))
            return FakeService.Id;
        if (type.IsEnum)
            return JsonNamingPolicy.KebabCaseLower.ConvertName(Enum.GetNames(type)[0]);
        return type.IsValueType ? JsonSerializer.SerializeToNode(Activator.CreateInstance(type), Contracts) : null;
    }
}
