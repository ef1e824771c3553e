using Approvals.Samples.Tests.Support;
using Approvals.Testing;

namespace Approvals.Samples.Tests.Clients;

/// <summary>The first example of the TypeScript README, unchanged, outside the checkout and with the packed package.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class TypeScriptFirstExampleTests(LiveService service) : IDisposable
{
    private const string Action = "deploying";

    /// <summary>The example's action only prints. This module makes that call throw, or block until the file <c>GO</c> exists.</summary>
    private const string Preload = """
        import { existsSync } from "node:fs";
        const print = console.log;
        console.log = (text) => {
          if (process.env.FAILS) throw new RangeError("The disk is full.");
          print(text);
          while (process.env.GO && !existsSync(process.env.GO)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
        };
        """;

    private static readonly string Approver = Tokens.Create("sam@example.com", ["approver"], ["security"]);

    private readonly string folder = Directory.CreateTempSubdirectory("approvals-npm-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    /// <summary>The cases share one installation and the example's concurrency group, so they run in order.</summary>
    [Fact]
    public async Task Example_compiles_with_the_defaults_and_handles_approval_rejection_failure_and_two_runs()
    {
        await service.PutPolicyAsync("production-deploy", new { approvers = new[] { "group:security" } });
        await InstallAsync();
        await ApprovedRunActsAsync();
        await RejectedRunPrintsOneLineAsync();
        await FailingActionIsReportedAsync();
        await SecondRunWaitsForTheFirstAsync();
    }

    private async Task InstallAsync()
    {
        await TypeScriptPackage.BuiltAsync();
        await TypeScriptPackage.RunAsync("npm", "pack", "--silent", "--pack-destination", folder);
        var readme = await File.ReadAllTextAsync(Path.Combine(TypeScriptPackage.Folder, "README.md"));
        await File.WriteAllTextAsync(Path.Combine(folder, "main.ts"), readme.Split("```ts\n")[1].Split("```")[0]);
        await File.WriteAllTextAsync(Path.Combine(folder, "preload.mjs"), Preload);
        await File.WriteAllTextAsync(Path.Combine(folder, "package.json"), """{ "type": "module" }""");
        const string script = "npm install --offline approvals-client-*.tgz && node \"$TSC\" --init && node \"$TSC\"";
        await using var compiler = Sample.StartIn(folder, service, "sh", ["-c", script], ("TSC", TypeScriptPackage.NewestCompiler));
        (await compiler.ExitAsync()).ShouldBe(0, compiler.Output);
    }

    private async Task ApprovedRunActsAsync()
    {
        await using var run = Sample.StartIn(folder, service, "node", ["main.js"]);
        var id = await ApproveAsync(run);
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldContain(Action);
        (await OutcomeOfAsync(id)).ShouldBe("succeeded");
    }

    private async Task RejectedRunPrintsOneLineAsync()
    {
        await using var run = Sample.StartIn(folder, service, "node", ["main.js"]);
        var id = (await run.AskedAsync())[0];
        await service.SendAsync(HttpMethod.Post, $"/api/approvals/{id}/reject", new { reason = "not on a Friday" }, Approver);
        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldContain("\n[NotApproved: Deploy build 4711 was rejected: not on a Friday]\n");
        run.Output.ShouldNotContain("contextHash");
        run.Output.ShouldNotContain(Action);
    }

    private async Task FailingActionIsReportedAsync()
    {
        await using var run = StartWithPreload(("FAILS", "true"));
        var id = await ApproveAsync(run);
        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldContain("The disk is full.");
        (await OutcomeOfAsync(id)).ShouldBe("failed");
    }

    private async Task SecondRunWaitsForTheFirstAsync()
    {
        var go = Path.Combine(folder, "go");
        await using var first = StartWithPreload(("GO", go));
        var running = await ApproveAsync(first);
        await Eventually.Async(() => first.Output.Contains(Action, StringComparison.Ordinal), because: "the first run does not act");
        await using var second = Sample.StartIn(folder, service, "node", ["main.js"]);
        await ApproveAsync(second);
        await Eventually.Async(() => second.Output.Contains(running, StringComparison.Ordinal), because: "the second run does not wait");
        second.Output.ShouldNotContain(Action);

        await File.WriteAllTextAsync(go, "");

        (await first.ExitAsync()).ShouldBe(0, first.Output);
        (await second.ExitAsync()).ShouldBe(0, second.Output);
        second.Output.ShouldContain(Action);
    }

    private Sample StartWithPreload((string Name, string Value) variable) =>
        Sample.StartIn(folder, service, "node", ["--import", "./preload.mjs", "main.js"], variable);

    private async Task<string> ApproveAsync(Sample run)
    {
        var id = (await run.AskedAsync())[0];
        await service.SendAsync(HttpMethod.Post, $"/api/approvals/{id}/approve", new { }, Approver);
        return id;
    }

    private async Task<string?> OutcomeOfAsync(string id) =>
        (await service.GetAsync(id)).GetProperty("result").GetProperty("outcome").GetString();
}
