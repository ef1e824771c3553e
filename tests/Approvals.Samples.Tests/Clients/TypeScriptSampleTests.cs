using System.Text.Json;
using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Clients;

/// <summary>
/// The samples in TypeScript, compiled with the strict rules and run with the real libraries. They are copied below the package that they use, because Node.js
/// looks for packages in the folders above a file.
/// </summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class TypeScriptSampleTests(LiveService service)
{
    private static readonly string Packages = TypeScriptPackage.Folder;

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
