using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;

namespace Approvals.Ui.Tests.Packaged;

/// <summary>Installs each release file outside the checkout, requests approval with it, and approves in the browser.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class ReleaseFileTests(SqliteTestSite site) : IDisposable
{
    private const string Title = "Deploy 4711";

    /// <summary>The file that the approved action creates.</summary>
    private const string Marker = "deployed";

    private readonly Installation installation = new();

    public void Dispose() => installation.Dispose();

    [Fact]
    public async Task Server_and_CLI_work_as_dotnet_tools()
    {
        await UseNuGetSourcesAsync(installation.Folder);
        await installation.RunAsync("""
            dotnet tool install --tool-path .local/bin Approvals.Server
            dotnet tool install --tool-path .local/bin Approvals.Cli
            """);
        var dotnet = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../.."));
        installation.Variables["DOTNET_ROOT"] = dotnet;
        var program = installation.PathOf(".local/bin/approvals-server");
        await using var server = await Node.StartProgramAsync(program, installation.Folder, ("DOTNET_ROOT", dotnet));

        await ApproveAsync(server, $"approvals run --title '{Title}' -- touch {Marker}");
    }

    [Fact]
    public async Task NuGet_client_runs_an_approved_action()
    {
        // The client's dependencies come from the packages that the build has restored.
        var restored = Environment.GetEnvironmentVariable("NUGET_PACKAGES")
            ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget/packages");
        await UseNuGetSourcesAsync(installation.Folder, restored);
        await installation.RunAsync($$"""
            dotnet new console --output job
            cat >job/Program.cs <<'PROGRAM'
            using Approvals.Client;
            using Approvals.Client.Contracts;

            var client = new ApprovalsClient(new Uri(args[0]), Environment.GetEnvironmentVariable("APPROVALS_TOKEN"));
            var request = await client.CreateAsync(new CreateApproval { Title = "{{Title}}" });
            await client.WaitForDecisionAsync(request.Id);
            await client.EnsureApprovedAsync(request.Id);
            File.WriteAllText("{{Marker}}", "");
            PROGRAM
            dotnet add job package Approvals.Client
            dotnet build job --output built --disable-build-servers
            """);
        await using var server = await installation.StartArchiveAsync();

        await ApproveAsync(server, $"dotnet built/job.dll {server.Url}");
    }

    [Fact]
    public async Task Wheel_runs_an_approved_action()
    {
        await installation.RunAsync($"""
            /usr/bin/python3 -m venv environment
            . environment/bin/activate
            PIP_NO_INDEX=1 {Installation.LibraryCommand("Python")}
            """);
        await using var server = await installation.StartArchiveAsync();

        var command = await FirstCommandAsync("environment/bin/python -c 'from importlib.metadata import metadata; "
            + "print(metadata(\"approvals-client\").get_payload())'");
        await ApproveAsync(server, $". environment/bin/activate && (cd \"$(mktemp -d -p .)\" && {command}) && touch {Marker}");
    }

    [Fact]
    public async Task Npm_archive_runs_an_approved_action()
    {
        await installation.RunAsync($$"""
            echo '{}' >package.json
            npm install --offline --no-audit ./approvals-client-*.tgz
            """);
        await using var server = await installation.StartArchiveAsync();

        var command = await FirstCommandAsync("cat node_modules/approvals-client/README.md");
        await ApproveAsync(server, $"(cd \"$(mktemp -d -p .)\" && {command}) && touch {Marker}");
    }

    [Fact]
    public async Task SBOM_and_notices_name_every_package_in_the_archive()
    {
        await installation.RunAsync("sha256sum --check SHA256SUMS && tar -xzf approvals-server-*.tar.gz");
        var notices = await File.ReadAllTextAsync(installation.PathOf("approvals-server/THIRD-PARTY-NOTICES.txt"));
        var listed = (await ReadJsonAsync("sbom.cdx.json")).GetProperty("components").EnumerateArray()
            .Select(component => $"{component.GetProperty("name")} {component.GetProperty("version")}");

        var shipped = (await ReadJsonAsync("approvals-server/Approvals.Host.deps.json")).GetProperty("libraries").EnumerateObject()
            .Where(library => library.Value.GetProperty("type").GetString() != "project")
            .Select(library => library.Name.Replace("runtimepack.", "", StringComparison.Ordinal).Replace('/', ' '))
            .ToList();

        shipped.ShouldContain(package => package.StartsWith("Microsoft.NETCore.App.Runtime", StringComparison.Ordinal));
        shipped.Except(listed, StringComparer.Ordinal).ShouldBeEmpty();
        listed.ShouldContain(package => package.StartsWith("@noble/hashes ", StringComparison.Ordinal), "the npm package bundles it");
        shipped.Where(package => !notices.Contains($"\n{package}: ", StringComparison.Ordinal)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Archive_has_the_pinned_patch_of_the_runtime_and_of_its_libraries()
    {
        await installation.RunAsync("tar -xzf approvals-server-*.tar.gz approvals-server/Approvals.Host.deps.json");
        var packages = XDocument.Load(Path.Combine(AppContext.BaseDirectory, "../../../../../Directory.Packages.props"));
        var pinned = Version.Parse(packages.Descendants("DotNetVersion").Single().Value);

        var libraries = (await ReadJsonAsync("approvals-server/Approvals.Host.deps.json")).GetProperty("libraries").EnumerateObject()
            .Select(library => library.Name)
            .Where(name => name.Split('.')[0] is "runtimepack" or "Microsoft" or "System")
            .Where(name => name.Contains($"/{pinned.ToString(2)}.", StringComparison.Ordinal))
            .ToList();

        libraries.ShouldContain(name => name.StartsWith("runtimepack.Microsoft.NETCore.App.Runtime", StringComparison.Ordinal));
        libraries.Where(name => Version.Parse(name.Split('/')[1]) < pinned).ShouldBeEmpty();
    }

    private static Task ClickAsync(IPage page, string button) =>
        page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    private async Task<JsonElement> ReadJsonAsync(string file) => JsonElement.Parse(await File.ReadAllTextAsync(installation.PathOf(file)));

    private Task UseNuGetSourcesAsync(params string[] folders)
    {
        var sources = string.Concat(folders.Select(folder => $"""<add key="{folder}" value="{folder}" />"""));
        var configuration = $"<configuration><packageSources><clear />{sources}</packageSources></configuration>";
        return File.WriteAllTextAsync(installation.PathOf("nuget.config"), configuration);
    }

    /// <summary>Sets up a new server in the browser, starts the job with a new API key, and approves its request.</summary>
    private async Task ApproveAsync(ServerProcess server, string job)
    {
        await Eventually.Async(() => server.Output.Contains("/invite/", StringComparison.Ordinal));
        await using var browser = await site.Browser.NewContextAsync();
        var page = await browser.NewPageAsync();
        await page.GotoAsync(Regex.Match(server.Output, @"http://\S+/invite/\w+", RegexOptions.None, TimeSpan.FromMinutes(1)).Value);
        await page.Locator("#name").FillAsync("ann@example.com");
        await page.Locator("#password").FillAsync("walnut ferry lantern");
        await ClickAsync(page, "Create account");
        await page.GetByRole(AriaRole.Link, new() { Name = "API keys", Exact = true }).ClickAsync();
        await page.GetByRole(AriaRole.Link, new() { Name = "New key", Exact = true }).ClickAsync();
        await page.Locator("input[name=name]").FillAsync("ci");
        await ClickAsync(page, "Create key");
        installation.Variables["APPROVALS_TOKEN"] = await page.Locator("#new-key").InnerTextAsync();
        installation.Variables["APPROVALS_URL"] = server.Url;
        await page.GotoAsync(server.Url);

        var running = installation.RunAsync(job);
        // If the job fails, its output is more useful than the browser's timeout.
        await await Task.WhenAny(running, page.Locator(".card", new() { HasText = Title }).ClickAsync());
        await ClickAsync(page, "Approve");
        File.Exists(installation.PathOf(Marker)).ShouldBeFalse("the action must wait for the approval");
        await ClickAsync(page, "Confirm");

        await running;
        File.Exists(installation.PathOf(Marker)).ShouldBeTrue();
    }

    /// <summary>Returns the first command of an installed README, which has no link to a file that the package lacks.</summary>
    private async Task<string> FirstCommandAsync(string printReadme)
    {
        await installation.RunAsync($"{printReadme} >installed.md");
        var readme = await File.ReadAllTextAsync(installation.PathOf("installed.md"));
        readme.ShouldNotMatch(@"\]\((?!https://|#)");
        var command = readme.Split("```bash\n")[1].Split("```")[0].Trim();
        return command.Replace(command.Split("(\"")[1].Split('"')[0], Title, StringComparison.Ordinal);
    }
}
