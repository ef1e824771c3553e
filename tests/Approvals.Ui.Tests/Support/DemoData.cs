using System.Text;
using Approvals.Host.Demo;
using Approvals.Http.Authentication.Tokens;
using Approvals.Testing;

namespace Approvals.Ui.Tests.Support;

internal static class DemoData
{
    /// <summary>Adds the sample data of <c>./run --demo</c> to an empty site.</summary>
    public static async Task AddDemoAsync(this BrowserTestSite site)
    {
        using var output = new StringWriter();
        var jwt = new JwtOptions { SigningKey = Encoding.UTF8.GetBytes(Tokens.SigningKey) };
        var exitCode = await DemoCommand.RunAsync([DemoCommand.Verb, "--url", site.First.Url], jwt, TimeProvider.System, output, output);
        exitCode.ShouldBe(0, output.ToString());
    }
}
