using System.Text.RegularExpressions;
using Approvals.Testing;

namespace Approvals.Cli.Tests.Packaged;

[Trait("Tier", "Release")]
public sealed partial class GlibcTests
{
    private static readonly Version OldestSupported = new(2, 27);

    [Fact]
    public async Task Packaged_CLI_needs_no_symbol_version_above_the_oldest_supported_glibc()
    {
        // The first section lists the binary's own needs. Later sections list those of this machine's libraries.
        var report = await Tool.RunAsync("ldd", "--verbose", TestedPrograms.PackagedCli);
        var section = report.Split($"\t{TestedPrograms.PackagedCli}:\n")[1].Split(":\n")[0];
        var needed = SymbolVersion().Matches(section).Select(match => match.Groups["version"].Value).ToList();

        needed.ShouldNotBeEmpty(report);
        // A version without a number, such as GLIBC_ABI_DT_RELR, is also too new.
        needed.Where(name => !Version.TryParse(name, out var version) || version > OldestSupported).ShouldBeEmpty();
    }

    [GeneratedRegex(@"\(GLIBC_(?<version>[^)]+)\)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex SymbolVersion();
}
