using Approvals.Samples.Tests.Conformance;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.GateOutcomes;

/// <summary>The gates of all languages behave as <c>docs/reference/gate-outcomes.md</c> says.</summary>
[Collection(ConformanceCollection.Name)]
[Trait("Tier", "CI")]
public sealed class GateOutcomeTests(ConformanceServer server)
{
    private const string RunLink = "https://gitlab.example.com/shop/-/pipelines/7";

    private static string ReleaseFolder => Path.GetDirectoryName(ReleasedServer.Previous)!;

    [Theory]
    [InlineData(GateProgram.Cli)]
    [InlineData(GateProgram.DotNet)]
    [InlineData(GateProgram.Python)]
    [InlineData(GateProgram.TypeScript)]
    public async Task Gate_behaves_as_every_row_says(string name)
    {
        var rows = OutcomeRow.ReadAll();
        rows.ShouldNotBeEmpty();
        using var gate = await GateProgram.PrepareAsync(name, server.Service);

        var failures = await Task.WhenAll(rows.Select(row => OutcomeScript.FindFailureAsync(server, gate, row)));

        var report = string.Join("\n\n", failures.OfType<string>());
        Assert.True(report.Length == 0, report);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Python_resumes_a_request_of_the_previous_release()
    {
        var package = Path.Combine(ReleaseFolder, "python");
        using var released = new GateProgram(Sample.Python, [GateProgram.PythonFile]) { PythonPath = package };
        await ResumeAllAsync(released, GateProgram.Python);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task TypeScript_resumes_a_request_of_the_previous_release()
    {
        var source = Path.Combine(ReleaseFolder, "typescript");
        var package = Directory.CreateTempSubdirectory("approvals-released-").FullName;
        try
        {
            // A program inside a package imports that package by its name.
            File.Copy(Path.Combine(source, "package.json"), Path.Combine(package, "package.json"));
            File.Copy(GateProgram.TypeScriptFile, Path.Combine(package, "outcome.js"));
            Directory.CreateSymbolicLink(Path.Combine(package, "node_modules"), Path.Combine(TypeScriptPackage.Folder, "node_modules"));
            await TypeScriptPackage.RunAsync(
                "node", "node_modules/typescript/bin/tsc", "--ignoreConfig", "--noCheck", "--module", "nodenext", "--target", "es2025",
                "--outDir", Path.Combine(package, "dist"), Path.Combine(source, "src/index.ts"));
            using var released = new GateProgram("node", [Path.Combine(package, "outcome.js")]);
            await ResumeAllAsync(released, GateProgram.TypeScript);
        }
        finally
        {
            Directory.Delete(package, recursive: true);
        }
    }

    private async Task ResumeAllAsync(GateProgram released, string name)
    {
        using var current = await GateProgram.PrepareAsync(name, server.Service);
        await Task.WhenAll(
            ResumeAsync(released, current),
            ResumeAsync(released, current, ("APPROVAL_FACTS", "false")),
            ResumeAsync(released, current, ("APPROVAL_KEY", "release")),
            ResumeAsync(released, current, ("APPROVAL_KEY", "release"), ("APPROVAL_FACTS", "false")));
    }

    private async Task ResumeAsync(GateProgram released, GateProgram current, params (string Name, string Value)[] settings)
    {
        (string Name, string Value)[] environment =
            [("GITLAB_CI", "true"), ("GITLAB_USER_EMAIL", "bob@example.com"), ("CI_PIPELINE_URL", RunLink), .. settings];
        await using var job = await GateJob.CreateAsync(server);
        job.Start(released, resumes: true, environment);
        var id = await job.AskedAsync();
        await job.KillAsync();

        job.Start(current, resumes: true, environment);

        (await job.AskedAsync()).ShouldBe(id, job.Output);
        await job.ApproveAsync(id);
        (await job.ExitAsync()).ShouldBe(0, job.Output);
        job.HasFinished.ShouldBeTrue(job.Output);
        job.Proxy.Requests.Count.ShouldBe(1);
    }
}
