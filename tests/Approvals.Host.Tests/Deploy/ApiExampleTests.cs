using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Deploy;

/// <summary>Runs the examples in <c>docs/reference/api.md</c>.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "Release")]
public sealed class ApiExampleTests(SharedBrowserTestHost shared)
{
    private static readonly MarkdownPage Page = new("docs/reference/api.md");

    [Fact]
    public Task Examples_create_approve_and_read_a_request() => RunExamplesAsync(shared.Site.Url.ToString().TrimEnd('/'));

    /// <summary>By default, nginx 1.22 forwards a POST without a body as HTTP/1.0, and adds no <c>Content-Length</c>.</summary>
    [Fact]
    public async Task Examples_work_behind_nginx_with_a_plain_proxy_pass()
    {
        using var proxy = new RunningProxy();
        proxy.StartPlainNginx(shared.Site.Url);
        var url = $"http://127.0.0.1:{proxy.Port}";
        using var probe = new Command();
        await Eventually.Async(async () => (await probe.RunAsync("curl", "-fs", $"{url}/health/ready")).ExitCode == 0);

        await RunExamplesAsync(url);
    }

    private static async Task RunExamplesAsync(string url)
    {
        using var command = new Command();
        command.Environment["URL"] = url;
        command.Environment["CI"] = "Authorization: Bearer " + Tokens.Create("ci", ["requester"], []);
        command.Environment["ANN"] = "Authorization: Bearer " + Tokens.Create("ann", ["approver"], ["security"]);

        var output = await command.SucceedAsync("bash", "-euo", "pipefail", "-c", string.Join('\n', Page.Blocks("bash")));

        output.ShouldStartWith("408\n");
        output.ShouldContain("\"outcome\":\"approved\"");
        (await File.ReadAllTextAsync(Path.Combine(command.Directory, "receipt.jws"))).Split('.').Length.ShouldBe(3);
    }
}
