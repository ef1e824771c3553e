using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Clients;

/// <summary>Compiles the examples of the .NET client's README as they are printed, and runs them outside the checkout.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "CI")]
public sealed class DotNetReadmeTests(LiveService service)
{
    private const string Readme = "src/Approvals.Client/README.md";

    private const string TestRunner = """
        foreach (var test in typeof(DeployerTests).GetMethods().Where(method => method.IsDefined(typeof(Xunit.FactAttribute), false)))
        {
            await (Task)test.Invoke(new DeployerTests(), null)!;
            Console.WriteLine(test.Name);
        }
        """;

    private static readonly string[] Examples = ExamplesIn(File.ReadAllText(Path.Combine(LiveService.Root, Readme)));

    /// <summary>One test, because the example's key repeats a rejection, which therefore has to come last.</summary>
    [Fact]
    public async Task First_example_deploys_fails_waits_for_another_run_and_stops_after_a_rejection()
    {
        await service.PutPolicyAsync("production-deploy", new { approvers = new[] { "group:security" } });
        using var program = await DotNetProgram.CompileAsync(service, Examples[0]);
        var target = Path.Combine(program.Folder, "deployed.txt");

        await DeployAsync(program, target);
        await FailAsync(program, target);
        await RunTwiceAsync(program, target);
        await RejectAsync(program, target);
    }

    [Fact]
    public async Task Signal_cancels_the_action_of_a_program_without_a_token_and_ends_it_after_the_report()
    {
        await service.PutPolicyAsync("production-deploy", new { approvers = new[] { "group:security" } });
        var endless = Examples[0]
            .Replace("""File.WriteAllTextAsync("deployed.txt", "4711", """, "Task.Delay(Timeout.Infinite, ", StringComparison.Ordinal)
            .Replace("deploy-4711", "endless", StringComparison.Ordinal);
        using var program = await DotNetProgram.CompileAsync(service, endless);
        await using var run = Start(program);
        var id = await VoteAsync(run, "approve");
        await Eventually.Async(() => run.Output.Contains("Deploying", StringComparison.Ordinal));

        await run.TerminateAsync();

        (await run.ExitAsync()).ShouldBe(143, run.Output);
        (await OutcomeOfAsync(id)).ShouldBe("failed");
    }

    [Fact]
    public Task Unit_tests_pass_with_a_fake_client() => RunUnitTestsAsync(Examples[^1]);

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Examples_of_the_previous_release_still_run()
    {
        await using var git = Sample.Start(service, "git", ["show", $"{ReleasedServer.PreviousCommit}:{Readme}"]);
        (await git.ExitAsync()).ShouldBe(0, git.Output);
        var examples = ExamplesIn(git.Output);
        await service.PutPolicyAsync("production-deploy", new { approvers = new[] { "group:security" } });
        var withOwnKey = examples[0].Replace("deploy-4711", "previous", StringComparison.Ordinal);
        using var program = await DotNetProgram.CompileAsync(service, withOwnKey);
        var target = Path.Combine(program.Folder, "deployed.txt");

        await DeployAsync(program, target);
        await RejectAsync(program, target);
        await RunUnitTestsAsync(examples[^1]);
    }

    private static string[] ExamplesIn(string page) => [.. page.Split("```csharp\n").Skip(1).Select(block => block.Split("```")[0])];

    private async Task RunUnitTestsAsync(string example)
    {
        string[] names = ["Approvals.Client", "NSubstitute", "Castle.Core", "xunit.core", "xunit.assert", "xunit.abstractions"];
        var libraries = names.Select(name => Path.Combine(AppContext.BaseDirectory, $"{name}.dll"));
        using var program = await DotNetProgram.CompileAsync(service, [TestRunner, example], [.. libraries]);

        await using var run = Start(program);

        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldBe("Approved_build_is_deployed\nRejected_build_is_not_deployed\n");
    }

    private async Task DeployAsync(DotNetProgram program, string target)
    {
        await using var run = Start(program);
        var id = await VoteAsync(run, "approve");
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        (await File.ReadAllTextAsync(target)).ShouldBe("4711");
        (await OutcomeOfAsync(id)).ShouldBe("succeeded");
        File.Delete(target);
    }

    private async Task FailAsync(DotNetProgram program, string target)
    {
        Directory.CreateDirectory(target);
        await using var run = Start(program);
        var id = await VoteAsync(run, "approve");
        (await run.ExitAsync()).ShouldNotBe(0, run.Output);
        (await OutcomeOfAsync(id)).ShouldBe("failed");
        Directory.Delete(target);
    }

    /// <summary>The target is a named pipe, so each action runs until the test reads it.</summary>
    private async Task RunTwiceAsync(DotNetProgram program, string target)
    {
        await RunAsync("mkfifo", target);
        await using var first = Start(program);
        var running = await VoteAsync(first, "approve");
        await Eventually.Async(() => first.Output.Contains("Deploying", StringComparison.Ordinal));
        await using var second = Start(program);
        await VoteAsync(second, "approve");
        await Eventually.Async(() => second.Output.Contains($"Waiting for the result of request {running}", StringComparison.Ordinal));
        second.Output.ShouldNotContain("Deploying");

        foreach (var run in new[] { first, second })
        {
            await RunAsync("cat", target);
            (await run.ExitAsync()).ShouldBe(0, run.Output);
        }

        File.Delete(target);
    }

    private async Task RejectAsync(DotNetProgram program, string target)
    {
        await using var run = Start(program);
        await VoteAsync(run, "reject", new { reason = "Not today." });
        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldEndWith("The request was rejected (votes): Not today.\n");
        File.Exists(target).ShouldBeFalse();
    }

    private Sample Start(DotNetProgram program) => Sample.StartIn(program.Folder, service, "dotnet", [program.Assembly]);

    private async Task RunAsync(string command, string argument)
    {
        await using var run = Sample.Start(service, command, [argument]);
        (await run.ExitAsync()).ShouldBe(0, run.Output);
    }

    private async Task<string> VoteAsync(Sample run, string verdict, object? body = null)
    {
        var id = (await run.AskedAsync())[0];
        var token = Tokens.Create("sam@example.com", ["approver"], ["security"]);
        await service.SendAsync(HttpMethod.Post, $"/api/approvals/{id}/{verdict}", body ?? new { }, token);
        return id;
    }

    private async Task<string?> OutcomeOfAsync(string id) =>
        (await service.GetAsync(id)).GetProperty("result").GetProperty("outcome").GetString();
}
