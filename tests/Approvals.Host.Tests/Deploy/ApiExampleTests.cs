using Approvals.Host.Tests.Browser.Support;
using Approvals.Testing;

namespace Approvals.Host.Tests.Deploy;

/// <summary>Runs the examples in <c>docs/reference/api.md</c>.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "System")]
public sealed class ApiExampleTests(SharedBrowserTestHost shared)
{
    private static readonly MarkdownPage Page = new("docs/reference/api.md");

    [Fact]
    public async Task Examples_create_approve_and_read_a_request()
    {
        using var command = new Command();
        command.Environment["URL"] = shared.Site.Url.ToString().TrimEnd('/');
        command.Environment["CI"] = "Authorization: Bearer " + Tokens.Create("ci", ["requester"], []);
        command.Environment["ANN"] = "Authorization: Bearer " + Tokens.Create("ann", ["approver"], ["security"]);

        var output = await command.SucceedAsync("bash", "-euo", "pipefail", "-c", string.Join('\n', Page.Blocks("bash")));

        output.ShouldStartWith("408\n");
        output.ShouldContain("\"outcome\":\"approved\"");
        (await File.ReadAllTextAsync(Path.Combine(command.Directory, "receipt.jws"))).Split('.').Length.ShouldBe(3);
    }
}
