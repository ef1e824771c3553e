using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Clients;

/// <summary>The package in <c>clients/python</c>: its own tests, and its page as somebody follows it who has never seen it.</summary>
[Collection(LiveServiceCollection.Name)]
public sealed class PythonClientTests(LiveService service)
{
    private static readonly string Client = Path.Combine(LiveService.Root, "clients/python");

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Tests_of_the_package_pass()
    {
        await service.PutClientAllowancePolicyAsync();
        await RunTestsAsync(service, "discover", "--top-level-directory", ".", "--start-directory", "tests");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public Task Client_works_with_the_previous_server() =>
        LiveService.WithReleasedAsync(ReleasedServer.Previous, server => RunTestsAsync(server, "tests.test_start", "tests.test_source"));

    [Fact]
    [Trait("Tier", "Release")]
    public Task Client_refuses_an_older_server() =>
        LiveService.WithReleasedAsync(ReleasedServer.Predecessor, server => RunTestsAsync(server, "tests.old_server"));

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Package_can_be_installed_and_used_as_its_page_says()
    {
        var folder = Directory.CreateTempSubdirectory("approvals-python-").FullName;
        try
        {
            // A build writes beside its sources, so it gets a copy of them. Nothing comes from the network.
            var script = $"""
                set -e
                mkdir -p checkout/clients
                cp '{LiveService.Root}/Directory.Build.props' checkout
                cp -R '{Client}' checkout/clients
                {Sample.Python} -m pip install --no-index --no-build-isolation --no-cache-dir --target installed ./checkout/clients/python
                cd checkout/clients/python
                PYTHONPATH='{folder}/installed' exec {Sample.Python} -m unittest tests.test_first_example
                """;
            await using var run = Sample.StartIn(folder, service, "sh", ["-c", script], [("PYTHONPATH", ""), .. UserTokens()]);
            (await run.ExitAsync(within: TimeSpan.FromMinutes(5))).ShouldBe(0, run.Output);
            run.Output.ShouldMatch(@"Ran [1-9]\d* tests in [\d.]+s\n\nOK\n");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    private static async Task RunTestsAsync(LiveService server, params string[] arguments)
    {
        // ./test sets these variables if the Python on the PATH lacks cryptography.
        var python = Environment.GetEnvironmentVariable("APPROVALS_PYTHON") ?? "python3";
        var path = Environment.GetEnvironmentVariable("APPROVALS_PYTHON_MODULES") is { } modules ? $"src:{modules}" : "src";
        await using var tests = Sample.StartIn(
            Client, server, python, ["-m", "unittest", .. arguments], [("PYTHONPATH", path), .. UserTokens()]);
        (await tests.ExitAsync(within: TimeSpan.FromMinutes(5))).ShouldBe(0, tests.Output);
        tests.Output.ShouldMatch(@"Ran [1-9]\d* tests in [\d.]+s\n\nOK\n", "some were skipped");
    }

    private static (string Name, string Value)[] UserTokens() =>
    [
        ("APPROVER_TOKEN", Tokens.Create("ann@example.com", ["approver"], ["ops"])),
        ("AUDITOR_TOKEN", Tokens.Create("aud@example.com", ["auditor"], [])),
        ("OPERATOR_TOKEN", Tokens.Create("root@example.com", ["operator"], [])),
    ];
}
