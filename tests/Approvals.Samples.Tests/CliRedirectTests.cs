using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests;

[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class CliRedirectTests(LiveService service)
{
    [Fact]
    public async Task CLI_that_is_redirected_names_the_new_address()
    {
        await using var balancer = await FakeProxy.RedirectAsync(service.Url);
        var url = ("APPROVALS_URL", balancer.Urls.Single());

        await using var run = Sample.Start(service, TestedPrograms.Cli, ["request", "--title", "Deploy"], url);

        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldContain($"The server redirected to {service.Url}");
    }
}
