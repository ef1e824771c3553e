using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Output;

public sealed class ShowSignsTests
{
    [Fact]
    public Task Show_prints_generated_descriptions_as_written() => Rounds.RunAsync(async seed =>
    {
        var random = new Random(seed);
        var lines = Enumerable.Range(0, Rounds.Of(100)).Select(_ => SignedText.Line(random)).ToList();
        var approval = JsonNode.Parse(FakeService.Approval())!;
        approval["description"] = string.Join('\n', lines);

        var service = new FakeService().On($"GET /api/approvals/{FakeService.Id}", approval.ToJsonString());
        var run = await Run.Async(service, "show", FakeService.Id);

        // Long lines wrap.
        var shown = WithoutSpaces(run.Output);
        foreach (var line in lines)
            shown.ShouldContain(WithoutSpaces(line), Case.Sensitive);
    });

    private static string WithoutSpaces(string text) => string.Concat(text.Where(character => !char.IsWhiteSpace(character)));
}
