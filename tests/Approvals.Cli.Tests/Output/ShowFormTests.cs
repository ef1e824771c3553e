using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Output;

public sealed class ShowFormTests
{
    private const string Show = $"GET /api/approvals/{FakeService.Id}";

    [Fact]
    public async Task Show_prints_form_values_with_their_labels_and_formats()
    {
        const string Content = """{"warnings":[],"values":["Amount: 1,249.50 EUR"],"artifacts":[],"hasForm":true}""";
        var approval = FakeService.Approval().Replace("\"deadline\":", "\"collectedAt\":null,\"deadline\":", StringComparison.Ordinal);

        var run = await Run.Async(new FakeService().On(Show, approval).On(Show + "/content", Content), "show", FakeService.Id);

        run.Output.ShouldContain("Amount: 1,249.50 EUR");
    }
}
