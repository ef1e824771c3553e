using System.Text.Json;
using Approvals.Samples.Tests.Support;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests;

/// <summary>
/// The samples in TypeScript, compiled with the strict rules and run with the real libraries. They are copied below the package that they use, because Node.js
/// looks for packages in the folders above a file.
/// </summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "System")]
public sealed class TypeScriptSampleTests(LiveService service)
{
    private static readonly string Packages = TypeScriptPackage.Folder;

    [Fact]
    public async Task Client_creates_waits_and_decides()
    {
        await TypeScriptPackage.SamplesCompiledAsync();
        const string program = """
            import { Approvals, Refused } from "./typescript/approvals.js";
            const approvals = new Approvals(process.env.APPROVALS_URL, process.env.APPROVALS_TOKEN);
            const request = await approvals.create({ title: "Deploy with TypeScript", approvers: ["group:ops"] }, "typescript-1");
            const again = await approvals.create({ title: "Deploy with TypeScript", approvers: ["group:ops"] }, "typescript-1");
            console.log(request.id === again.id, await approvals.approve(request.id).catch((error) => error instanceof Refused && error.code));
            console.log((await approvals.wait(request.id)).status);
            """;
        await using var run = Sample.Start(service, "node", ["--input-type=module", "--eval", program.Replace("./typescript", Path.Combine(Packages, "obj/compiled/typescript"), StringComparison.Ordinal)]);
        await service.ApproveAsync("Deploy with TypeScript");
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldBe("true forbidden\napproved\n");
    }

    [Theory]
    [InlineData(StatusCodes.Status302Found)]
    [InlineData(StatusCodes.Status308PermanentRedirect)]
    public async Task Client_that_is_led_to_another_address_names_it(int status)
    {
        await TypeScriptPackage.SamplesCompiledAsync();
        await using var balancer = await FakeProxy.RedirectAsync(service.Url, status);
        var program = $$"""
            import { Approvals } from "{{Path.Combine(Packages, "obj/compiled/typescript/approvals.js")}}";
            await new Approvals(process.env.APPROVALS_URL, process.env.APPROVALS_TOKEN).create({ title: "Deploy" }).catch((error) => console.log(error.message));
            """;
        await using var run = Sample.Start(service, "node", ["--input-type=module", "--eval", program], ("APPROVALS_URL", balancer.Urls.Single()));
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldBe($"The server redirected to {service.Url}. Use that URL instead.\n");
    }

    [Fact]
    public async Task Wait_goes_on_after_a_balancer_led_to_a_page_about_maintenance()
    {
        await TypeScriptPackage.SamplesCompiledAsync();
        await using var balancer = await FakeProxy.ApproveAfterAsync(Results.Redirect("/maintenance"));
        var program = $$"""
            import { Approvals } from "{{Path.Combine(Packages, "obj/compiled/typescript/approvals.js")}}";
            console.log((await new Approvals(process.env.APPROVALS_URL, process.env.APPROVALS_TOKEN).wait("4711")).status);
            """;
        await using var run = Sample.Start(service, "node", ["--input-type=module", "--eval", program], ("APPROVALS_URL", balancer.Urls.Single()));
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldBe("approved\n");
    }

    [Fact]
    public async Task Client_that_gets_the_page_of_a_proxy_says_so()
    {
        await TypeScriptPackage.SamplesCompiledAsync();
        await using var proxy = await FakeProxy.StartAsync(app => app.MapGet("/{**path}", () => "<html>Sign in to this network first.</html>"));
        var url = proxy.Urls.Single();
        // The method is private only for the compiler. It is called here, because it tries eight times unless it is told otherwise.
        var program = $$"""
            import { Approvals } from "{{Path.Combine(Packages, "obj/compiled/typescript/approvals.js")}}";
            await new Approvals(process.env.APPROVALS_URL, "").call("GET", "/4711", undefined, undefined, undefined, 1).catch((error) => console.log(error.message));
            """;
        await using var run = Sample.Start(service, "node", ["--input-type=module", "--eval", program], ("APPROVALS_URL", url));
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldBe($"A proxy returned a web page instead of the server's response: {url}/api/approvals/4711\n");
    }

    [Fact]
    public async Task Client_and_its_example_compile_with_the_defaults_of_the_compiler()
    {
        var sample = Path.Combine(LiveService.Root, "samples", "typescript");
        var folder = Directory.CreateTempSubdirectory("approvals-typescript-").FullName;
        try
        {
            foreach (var file in (string[])["approvals.ts", "package.json"])
                File.Copy(Path.Combine(sample, file), Path.Combine(folder, file));
            var example = (await File.ReadAllTextAsync(Path.Combine(sample, "README.md"))).Split("```ts\n")[1].Split("```")[0];
            await File.WriteAllTextAsync(Path.Combine(folder, "main.ts"), example.Replace("./approvals.ts", "./approvals.js", StringComparison.Ordinal));
            await using var compiler = Sample.StartIn(folder, service, "sh", ["-c", "node \"$TSC\" --init && node \"$TSC\""], ("TSC", TypeScriptPackage.NewestCompiler));
            (await compiler.ExitAsync()).ShouldBe(0, compiler.Output);
            File.Exists(Path.Combine(folder, "main.js")).ShouldBeTrue();
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    [Fact]
    public async Task Build_is_deployed_only_after_an_approval()
    {
        await TypeScriptPackage.SamplesCompiledAsync();
        await using var first = Sample.Start(service, "node", [Path.Combine(Packages, "obj/compiled/typescript/deploy.js"), "4713"]);
        await service.ApproveAsync("Deploy build 4713");
        (await first.ExitAsync()).ShouldBe(0, first.Output);
        first.Output.ShouldEndWith("\ndeploying 4713\n");
        await using var second = Sample.Start(service, "node", [Path.Combine(Packages, "obj/compiled/typescript/deploy.js"), "4714"]);
        await service.RejectAsync("Deploy build 4714", "not on a Friday");
        (await second.ExitAsync()).ShouldBe(10, second.Output);
        second.Output.ShouldEndWith("\nDeploy build 4714 was rejected: not on a Friday\n");
    }

    [Theory]
    [InlineData(true, "refunded 120 EUR")]
    [InlineData(false, "not refunded: too much")]
    public async Task Interrupted_graph_goes_on_with_the_decision(bool approves, string result)
    {
        await TypeScriptPackage.SamplesCompiledAsync();
        await using var run = Sample.Start(service, "node", [Path.Combine(Packages, "obj/compiled/langgraph/approve.js")]);
        await DecideAsync("Refund 120 EUR", approves);
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldContain("\n" + result);
    }

    [Theory]
    [InlineData(true, "Refunded 120 EUR to 4711.")]
    [InlineData(false, "Rejected: too much")]
    public async Task Agent_run_goes_on_with_the_decision(bool approves, string result)
    {
        await TypeScriptPackage.SamplesCompiledAsync();
        await using var model = await FakeModel.StartAsync(120);
        await using var run = StartAgent(model);
        await DecideAsync("Run refund", approves);
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        run.Output.ShouldContain("The tool said: " + result);
    }

    /// <summary>The tests of the package kill a program like this one too.</summary>
    [Fact]
    public async Task Graph_that_was_killed_asks_once_and_resumes_each_interrupt_with_its_own_decision()
    {
        await TypeScriptPackage.SamplesCompiledAsync();
        var folder = Directory.CreateTempSubdirectory("approvals-langgraph-").FullName;
        try
        {
            string[] asked;
            await using (var killed = StartGraph())
                asked = await killed.AskedAsync(2);
            await using var run = StartGraph();
            (await run.AskedAsync(2)).ShouldBe(asked, ignoreOrder: true);
            await service.ApproveAsync("Refund 5 EUR");
            await service.RejectAsync("Refund 5000 EUR", "too much");
            (await run.ExitAsync()).ShouldBe(0, run.Output);
            run.Output.ShouldContain("\nrefunded 5 EUR\nnot refunded: too much (5000 EUR)\n");

            await using var next = StartGraph();
            (await next.AskedAsync(2)).Intersect(asked).ShouldBeEmpty("a decision counted for the next run");
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }

        Sample StartGraph() => Sample.StartIn(folder, service, "node", [Path.Combine(Packages, "obj/compiled/langgraph/approve.js"), "customer 4711", "5", "5000"]);
    }

    /// <summary>The tests of the package kill a program like this one too.</summary>
    [Fact]
    public async Task Agent_that_was_killed_asks_once_for_each_call_and_gets_the_decision_about_it()
    {
        await TypeScriptPackage.SamplesCompiledAsync();
        await using var model = await FakeModel.StartAsync(5, 5000);
        var file = Path.GetTempFileName();
        File.Delete(file);
        try
        {
            string[] asked;
            await using (var killed = StartAgent(model, "Two refunds, please.", file))
                asked = await killed.AskedAsync(2);
            await using var run = StartAgent(model, "Two refunds, please.", file);
            (await run.AskedAsync(2)).ShouldBe(asked, ignoreOrder: true);
            foreach (var id in asked)
            {
                var amount = (await service.GetAsync(id)).GetProperty("context").GetProperty("toolCall").GetProperty("arguments").GetProperty("amount").GetInt32();
                await service.DecideAsync(id, amount > 5 ? "too much" : null);
            }

            (await run.ExitAsync()).ShouldBe(0, run.Output);
            run.Output.ShouldContain("The tool said: Refunded 5 EUR to 4711. | Rejected: too much");
            File.Exists(file).ShouldBeFalse();
        }
        finally
        {
            File.Delete(file);
        }
    }

    private Sample StartAgent(FakeEndpoint model, params string[] arguments) => Sample.Start(
        service, "node", [Path.Combine(Packages, "obj/compiled/openai-agents/approve.js"), .. arguments],
        ("OPENAI_BASE_URL", model.Url), ("OPENAI_API_KEY", "none"), ("OPENAI_AGENTS_DISABLE_TRACING", "1"));

    private Task<JsonElement> DecideAsync(string title, bool approves) => approves ? service.ApproveAsync(title) : service.RejectAsync(title, "too much");
}
