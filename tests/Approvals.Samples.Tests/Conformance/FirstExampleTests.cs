using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance;

/// <summary>Runs the first example of each client's documentation, exactly as it is printed.</summary>
[Collection(ConformanceCollection.Name)]
[Trait("Tier", "CI")]
public sealed class FirstExampleTests(ConformanceServer server)
{
    private const string DotNetPage = "src/Approvals.Client/README.md";
    private const string PythonPage = "clients/python/README.md";
    private const string TypeScriptPage = "clients/typescript/README.md";

    [Fact]
    public async Task DotNet_example_run_three_times_with_one_vote_deploys_once()
    {
        using var program = await DotNetProgram.CompileAsync(server.Service, FirstBlockOf(DotNetPage, "csharp"));
        string[] command = ["env", "-C", program.Folder, "dotnet", program.Assembly];
        await ScenarioScript.RunThreeTimesAsync(server, new Example(command, "Deploying"));
    }

    [Fact]
    public void Manual_starts_with_the_same_DotNet_example() =>
        FirstBlockOf("docs/integrate/client.md", "csharp").ShouldBe(FirstBlockOf(DotNetPage, "csharp"));

    [Theory]
    [InlineData("bash", "bash", "Approved")]
    [InlineData("python", Sample.Python, "Approved")]
    public Task Python_example_run_three_times_with_one_vote_acts_once(string language, string interpreter, string action) =>
        ScenarioScript.RunThreeTimesAsync(server, new Example([interpreter, "-c", FirstBlockOf(PythonPage, language)], action));

    [Theory]
    [InlineData("bash", new[] { "bash", "-c" }, "Approved")]
    [InlineData("ts", new[] { "node", "--input-type=module", "-e" }, "deploying")]
    public async Task TypeScript_example_run_three_times_with_one_vote_acts_once(string language, string[] interpreter, string action)
    {
        await TypeScriptPackage.BuiltAsync();
        await ScenarioScript.RunThreeTimesAsync(server, new Example([.. interpreter, FirstBlockOf(TypeScriptPage, language)], action));
    }

    private static string FirstBlockOf(string page, string language) =>
        File.ReadAllText(Path.Combine(LiveService.Root, page)).Split($"```{language}\n")[1].Split("```")[0];

    /// <param name="action">The line that the example prints instead of acting.</param>
    private sealed class Example(string[] command, string action) : Consumer
    {
        public override string Name => command[0];

        public override async Task<Ending> RunAsync(Trial trial)
        {
            // Inside its own folder, Node.js finds the package by its name.
            (string, string)[] variables = [.. trial.Variables, ("PYTHONPATH", Path.Combine(LiveService.Root, "clients/python/src"))];
            var program = Sample.StartIn(TypeScriptPackage.Folder, trial.Service, command[0], command[1..], variables);
            var ending = await trial.EndOfAsync(program);
            if (ending.Output.Split('\n').Contains(action, StringComparer.Ordinal))
                await File.WriteAllTextAsync(trial.Marker, "", trial.Stopping);
            return ending;
        }

        public override bool IsRefusal(Ending ending) => ending.ExitCode != 0 && ending.Says(ConformanceServer.CancellationReason);
    }
}
