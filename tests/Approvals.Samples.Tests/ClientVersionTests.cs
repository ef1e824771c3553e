using System.Xml.Linq;
using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests;

/// <summary>These files send a version in User-Agent. People copy them from the checkout, so packaging cannot fill it in.</summary>
public sealed class ClientVersionTests
{
    [Theory]
    [InlineData("clients/python/src/approvals/_version.py", "VERSION = \"{version}\"")]
    [InlineData("samples/python/approvals.py", "VERSION = \"{version}\"")]
    [InlineData("samples/typescript/approvals.ts", "const version = \"{version}\"")]
    [InlineData("samples/shell/approved.sh", "approvals-shell/{version} ")]
    public void Client_has_the_version_of_the_release(string path, string declaration)
    {
        var version = XDocument.Load(Path.Combine(LiveService.Root, "Directory.Build.props")).Descendants("Version").Single().Value;

        File.ReadAllText(Path.Combine(LiveService.Root, path))
            .ShouldContain(declaration.Replace("{version}", version, StringComparison.Ordinal));
    }
}
