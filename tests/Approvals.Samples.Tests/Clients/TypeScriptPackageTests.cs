using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Clients;

/// <summary>The package of <c>clients/typescript</c>, against the real service.</summary>
[Collection(LiveServiceCollection.Name)]
public sealed class TypeScriptPackageTests(LiveService service)
{
    /// <summary>The test file that kills and restarts a program for each agent framework.</summary>
    private const string AgentRestarts = "agents.test.js";

    /// <summary>The test file that needs OpenSSL.</summary>
    private const string Network = "network.test.js";

    /// <summary>The test files that check what programs and models read after a rejection.</summary>
    private static readonly string[] Feedback = ["changes.test.js", "ai-sdk.test.js", "langgraph.test.js"];

    [Fact]
    [Trait("Tier", "CI")]
    public Task Approval_check_passes_its_own_tests() => RunTestsAsync(["tests/check.test.js"]);

    [Fact]
    [Trait("Tier", "CI")]
    public Task Package_passes_its_own_tests() =>
        RunTestsAsync(Directory.GetFiles(Path.Combine(TypeScriptPackage.Folder, "tests"), "*.test.js")
            .Where(file => Path.GetFileName(file) is not (AgentRestarts or Network))
            .Where(file => !Feedback.Contains(Path.GetFileName(file))));

    [Fact]
    [Trait("Tier", "Release")]
    public Task Feedback_reaches_programs_and_models() => RunTestsAsync(Feedback.Select(file => "tests/" + file));

    [Fact]
    [Trait("Tier", "Release")]
    public Task Agents_resume_after_they_were_killed() => RunTestsAsync(["tests/" + AgentRestarts]);

    [Fact]
    [Trait("Tier", "Release")]
    public Task Proxies_and_private_certificates_work_as_documented() => RunTestsAsync(["tests/" + Network]);

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Client_works_with_the_previous_server()
    {
        await TypeScriptPackage.BuiltAsync();
        string[] files = ["tests/start.test.js", "tests/replay.test.js", "tests/source.test.js"];
        await LiveService.WithReleasedAsync(ReleasedServer.Previous, server => RunTestsAsync(server, files));
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Client_refuses_an_older_server()
    {
        await TypeScriptPackage.BuiltAsync();
        await LiveService.WithReleasedAsync(ReleasedServer.Predecessor, server => RunTestsAsync(server, ["tests/old-server.js"]));
    }

    private async Task RunTestsAsync(IEnumerable<string> files)
    {
        await TypeScriptPackage.BuiltAsync();
        await service.PutClientAllowancePolicyAsync();
        await RunTestsAsync(service, files);
    }

    private static async Task RunTestsAsync(LiveService server, IEnumerable<string> files)
    {
        (string Name, string Value)[] environment =
        [
            ("APPROVER_TOKEN", Tokens.Create("ann@example.com", ["approver"], ["ops"])),
            ("AUDITOR_TOKEN", Tokens.Create("aud@example.com", ["auditor"], [])),
            ("OPERATOR_TOKEN", Tokens.Create("root@example.com", ["operator"], [])),
        ];
        await using var tests = Sample.StartIn(
            TypeScriptPackage.Folder, server, "node", ["--test", "--test-concurrency=2", .. files], environment);
        (await tests.ExitAsync(within: TimeSpan.FromMinutes(5))).ShouldBe(0, tests.Output);
    }
}
