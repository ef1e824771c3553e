using Approvals.Samples.Tests.Support;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests;

/// <summary>The samples that connect the service with a workflow engine, against a fake of the engine's endpoint.</summary>
[Collection(LiveServiceCollection.Name)]
[Trait("Tier", "Release")]
public sealed class EngineSampleTests(LiveService service)
{
    /// <summary>A small stand-in for the engine runs the file, and treats HTTP answers as the engine does.</summary>
    [Fact]
    public async Task Argo_role_has_the_token_secret_that_the_agent_pod_mounts()
    {
        var objects = (await File.ReadAllTextAsync(Path.Combine(LiveService.Root, "samples/argo/role.yaml"))).Split("\n---\n");
        var secret = objects.Single(item => item.Contains("kind: Secret", StringComparison.Ordinal));
        secret.ShouldContain("name: approvals-argo.service-account-token\n");
        secret.ShouldContain("kubernetes.io/service-account.name: approvals-argo\n");
        secret.ShouldContain("type: kubernetes.io/service-account-token");
    }

    [Theory]
    [InlineData("argo", "workflow.yaml", true)]
    [InlineData("argo", "workflow.yaml", false)]
    public async Task Workflow_file_deploys_only_after_an_approval(string engine, string file, bool approves)
    {
        var name = $"{engine}-{(approves ? "good" : "bad")}";
        await using var run = StartEngine(engine, file, name);
        await (approves ? service.ApproveAsync("Deploy " + name) : service.RejectAsync("Deploy " + name, "no"));
        (await run.ExitAsync() == 0).ShouldBe(approves, run.Output);
        run.Output.Contains("deploying", StringComparison.Ordinal).ShouldBe(approves);
    }

    [Theory]
    [InlineData("octocat.at.example.com", "user:octocat@example.com")]
    [InlineData("", null)]
    public async Task Argo_workflow_says_who_created_it(string label, string? initiator)
    {
        var name = "argo-by-" + initiator;
        await using var run = StartEngine("argo", "workflow.yaml", name, ("CREATOR", label));
        (await service.FindAsync("Deploy " + name)).GetProperty("initiator").GetString().ShouldBe(initiator);
    }

    [Fact]
    public async Task Argo_workflow_does_not_take_the_page_of_a_proxy_for_an_approval()
    {
        await using var proxy = await FakeProxy.StartAsync(app =>
        {
            app.MapPost("/api/approvals", () => Results.Created("/api/approvals/4711", new { id = "4711" }));
            app.MapGet("/{**path}", () => "<html>Sign in to this network first.</html>");
        });
        await using var run = StartEngine("argo", "workflow.yaml", "proxy", ("APPROVALS_URL", proxy.Urls.Single()));
        (await run.ExitAsync()).ShouldNotBe(0, run.Output);
        run.Output.ShouldNotContain("deploying");
    }

    private Sample StartEngine(string engine, string file, string name, params (string Name, string Value)[] environment)
    {
        var program = Path.Combine(LiveService.Root, "tests/Approvals.Samples.Tests/Engines", engine + "_engine.py");
        return Sample.Start(service, Sample.Python, [program, Path.Combine(engine, file), name], environment);
    }
}
