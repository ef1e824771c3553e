using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Packaged;

[Trait("Tier", "Release")]
public sealed class PackageTests
{
    [Fact]
    public async Task Package_can_be_installed_as_a_tool_and_runs()
    {
        var folder = Directory.CreateTempSubdirectory("approvals-cli-");
        try
        {
            var run = await Shell.RunAsync(
                $"""
                set -euo pipefail
                cd "{folder.FullName}"
                dotnet pack "{Built.ToolProject}" -c {Built.Configuration} --no-build --nologo -v quiet -m:1 -o packages >&2
                printf '<configuration><packageSources><clear /><add key="here" value="packages" /></packageSources></configuration>' > nuget.config
                dotnet tool install Approvals.Cli --tool-path tools --configfile nuget.config --no-cache >&2
                tools/approvals --version
                tools/approvals key --help
                """, ("NUGET_PACKAGES", Path.Combine(folder.FullName, "cache")));
            run.Exit.ShouldBe(0, run.Error);
            run.Output.ShouldMatch(@"^\d+\.\d+\.\d+");
            run.Output.ShouldContain("approvals key [command]");
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
