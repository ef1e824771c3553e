using System.Text.RegularExpressions;
using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Clients;

/// <summary>
/// The commands and the first program of <c>docs/integrate/client.md</c>, as somebody follows them who has never built the client.
/// It has its own server, because the example in the package's README uses the same key.
/// </summary>
[Trait("Tier", "Release")]
public sealed class ClientInstallationTests(LiveService service) : IClassFixture<LiveService>
{
    [Fact]
    public async Task Client_can_be_installed_and_used_as_its_documentation_says()
    {
        var page = await File.ReadAllTextAsync(Path.Combine(LiveService.Root, "docs/integrate/client.md"));
        var blocks = page.Split("```");
        var folder = Directory.CreateTempSubdirectory("approvals-client-").FullName;
        try
        {
            // A feed of what was restored for the build stands for nuget.org, and the settings of this machine's user stay as they are.
            var settings = Directory.CreateDirectory(Path.Combine(folder, ".nuget/NuGet")).FullName;
            var feed = Environment.GetEnvironmentVariable("NUGET_PACKAGES") ?? Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget/packages");
            await File.WriteAllTextAsync(Path.Combine(settings, "NuGet.Config"), $"""<configuration><packageSources><add key="nuget.org" value="{feed}" /></packageSources></configuration>""");
            await File.WriteAllTextAsync(Path.Combine(folder, "Program.cs"), blocks[3]["csharp\n".Length..]);
            await service.PutPolicyAsync("production-deploy", new { approvers = new[] { "group:ops" } });
            // The checkout is built already. A restore would make its next build look for packages in this folder.
            var script = $"""
                set -e
                cd '{LiveService.Root}'
                NoBuild=true dotnet pack src/Approvals.Client -c Release --no-restore -o '{folder}/packages'
                cd '{folder}/packages'
                {blocks[1]["sh\n".Length..]}
                cp '{folder}/Program.cs' .
                dotnet build -o '{folder}/built'
                """;
            // The servers that a build leaves behind would hold its output open.
            await using var build = Sample.Start(
                service, "bash", ["-c", script], ("HOME", folder), ("DOTNET_CLI_HOME", folder), ("NUGET_PACKAGES", Path.Combine(folder, "cache")), ("DOTNET_CLI_TELEMETRY_OPTOUT", "1"),
                ("DOTNET_NOLOGO", "1"), ("MSBUILDDISABLENODEREUSE", "1"), ("UseSharedCompilation", "false"));
            (await build.ExitAsync(within: TimeSpan.FromMinutes(10))).ShouldBe(0, build.Output);
            await using var run = Sample.StartIn(folder, service, "dotnet", [Path.Combine(folder, "built/deployer.dll")]);
            var id = (await run.AskedAsync())[0];
            await service.ApproveAsync("Deploy build 4711");
            (await run.ExitAsync()).ShouldBe(0, run.Output);
            var link = Regex.Escape($"{service.Url}/approvals/{id}");
            const string Excluded = "No known person is excluded from voting. Starters that matched nobody when the request was created";
            run.Output.ShouldMatch(
                $@"\AWaiting for group:ops until [-0-9]+ [:0-9]+Z: {link}\n{Excluded}: bob@example\.com\.\nDeploying\n\z");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
