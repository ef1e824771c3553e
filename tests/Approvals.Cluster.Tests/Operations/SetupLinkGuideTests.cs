using System.Net;
using System.Text.RegularExpressions;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Operations;

/// <summary>The deployment guides filter the server's log for the setup link. These tests run each filter on a real log.</summary>
[Trait("Tier", "Release")]
public sealed partial class SetupLinkGuideTests : IDisposable
{
    private static readonly string[] Guides =
    [
        "docs/start/install.md", "docker-compose.yml", "deploy/helm/approvals/templates/NOTES.txt",
    ];

    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory("approvals-setup-link-");

    public void Dispose() => directory.Delete(recursive: true);

    [Theory]
    [InlineData("text")]
    [InlineData("json")]
    public async Task Every_deployment_guide_finds_the_newest_setup_link(string format)
    {
        var settings = new Dictionary<string, string>(StringComparer.Ordinal) { ["Logging__Format"] = format };
        await using var server = new HostProcess(directory.FullName, settings);
        await server.StartAsync();
        await Eventually.Async(() => server.Output.Contains("/invite/", StringComparison.Ordinal));
        await server.KillAsync();
        var firstStart = server.Output;
        await server.StartAsync();
        await Eventually.Async(() => server.Output.AsSpan(firstStart.Length).Contains("/invite/", StringComparison.Ordinal));
        var log = Path.Combine(directory.FullName, "log");
        await File.WriteAllTextAsync(log, server.Output);

        foreach (var guide in Guides)
        {
            var filters = Filter().Matches(await File.ReadAllTextAsync(Path.Combine(AppContext.BaseDirectory, "../../../../..", guide)));
            filters.ShouldNotBeEmpty(guide);
            foreach (var filter in filters.Select(match => match.Value))
            {
                var link = Shell.Run("sh", "-c", $"cat '{log}' {filter}").TrimEnd('\n');

                firstStart.ShouldNotContain(new Uri(link).AbsolutePath, customMessage: guide);
                using var page = await server.Client.GetAsync(link);
                page.StatusCode.ShouldBe(HttpStatusCode.OK, guide);
                (await page.Content.ReadAsStringAsync()).ShouldContain("name=\"password\"", customMessage: guide);
            }
        }
    }

    /// <summary>The rest of the line after a command that prints the log.</summary>
    [GeneratedRegex(@"(?<=\b(journalctl|logs)\b[^|\n]*)\|.*invite.*", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Filter();
}
