using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests;

/// <summary>The package of <c>clients/typescript</c>, against the real service.</summary>
[Collection(LiveServiceCollection.Name)]
public sealed class TypeScriptPackageTests(LiveService service)
{
    [Fact]
    public async Task Package_passes_its_own_tests()
    {
        await TypeScriptPackage.BuiltAsync();
        await service.PutClientAllowancePolicyAsync();
        await using var tests = Sample.StartIn(
            TypeScriptPackage.Folder, service, "npm", ["test"], ("APPROVER_TOKEN", Tokens.Create("ann@example.com", ["approver"], ["ops"])));
        (await tests.ExitAsync(within: TimeSpan.FromMinutes(5))).ShouldBe(0, tests.Output);
    }

    [Fact]
    public Task Package_follows_the_rules_of_its_linter() => TypeScriptPackage.RunAsync("npm", "run", "lint");

    [Fact]
    public async Task Package_installs_and_its_example_compiles_with_the_defaults_of_the_compiler()
    {
        await TypeScriptPackage.BuiltAsync();
        var folder = Directory.CreateTempSubdirectory("approvals-npm-").FullName;
        try
        {
            await TypeScriptPackage.RunAsync("npm", "pack", "--silent", "--pack-destination", folder);
            var example = (await File.ReadAllTextAsync(Path.Combine(TypeScriptPackage.Folder, "README.md"))).Split("```ts\n")[1].Split("```")[0];
            await File.WriteAllTextAsync(Path.Combine(folder, "main.ts"), example.Replace("group:security", "group:ops", StringComparison.Ordinal));
            await File.WriteAllTextAsync(Path.Combine(folder, "package.json"), """{ "type": "module" }""");
            await using var compiler = Sample.StartIn(
                folder, service, "sh", ["-c", "npm install --offline approvals-client-*.tgz && node \"$TSC\" --init && node \"$TSC\""], ("TSC", TypeScriptPackage.NewestCompiler));
            (await compiler.ExitAsync()).ShouldBe(0, compiler.Output);
            await using var run = Sample.StartIn(folder, service, "node", ["main.js"]);
            await service.RejectAsync("Deploy build 4711", "not on a Friday");
            (await run.ExitAsync()).ShouldBe(0, run.Output);
            run.Output.ShouldEndWith("\nDeploy build 4711 was rejected: not on a Friday\n");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }
}
