using System.Xml.Linq;
using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Clients;

/// <summary>The Python client sends a version in User-Agent. People install it from the checkout, so packaging cannot fill it in.</summary>
public sealed class ClientVersionTests
{
    [Fact]
    public void Python_client_has_the_version_of_the_release()
    {
        var version = XDocument.Load(Path.Combine(LiveService.Root, "Directory.Build.props")).Descendants("Version").Single().Value;

        File.ReadAllText(Path.Combine(LiveService.Root, "clients/python/src/approvals/_version.py"))
            .ShouldContain($"VERSION = \"{version}\"");
    }
}
