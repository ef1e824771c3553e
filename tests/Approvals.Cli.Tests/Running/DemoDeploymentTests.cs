using System.Text.Json.Nodes;
using Approvals.Cli.Tests.Support;

namespace Approvals.Cli.Tests.Running;

/// <summary>The demo's deployment, which is also the README's picture, must look like a real one.</summary>
[Trait("Tier", "CI")]
public sealed class DemoDeploymentTests(RealService service) : IClassFixture<RealService>
{
    private const string Job = """
        printf '#!/bin/sh\n' > deploy.sh; chmod +x deploy.sh; git add .
        git -c user.name=a -c user.email=a@example.com commit -q -m 'Add a script'
        export CI=true GITHUB_ACTIONS=true GITHUB_SERVER_URL=https://github.com GITHUB_REPOSITORY=acme/shop GITHUB_RUN_ID=1
        export GITHUB_SHA=$(git rev-parse HEAD) GITHUB_REF=refs/heads/main

        """;

    [Fact]
    public async Task Demo_deployments_have_the_members_that_approvals_run_sends()
    {
        using var scripts = new RunScripts(service);
        var first = await DeployAsync(scripts, RunSourceTests.Shop);
        var later = await DeployAsync(scripts, "cd shop; echo more >> cart\n");

        var demo = JsonNode.Parse(await File.ReadAllTextAsync(Path.Combine(Built.Root, "src/Approvals.Host/Demo/demo.json")))!;
        var bodies = demo["requests"]!.AsArray().Select(request => request!["body"]!);
        var deployments = bodies.Where(body => body["source"] is not null).ToList();

        deployments.ShouldNotBeEmpty();
        var groups = new HashSet<string>(StringComparer.Ordinal);
        foreach (var deployment in deployments)
        {
            var real = groups.Add($"{deployment["policy"]} {deployment["service"]}") ? first : later;
            // With --service, the CLI leaves the title to the server.
            deployment["service"].ShouldNotBeNull();
            deployment["title"].ShouldBeNull();
            PathsIn(deployment["context"]).ShouldBe(PathsIn(real["context"]), ignoreOrder: true);
            PathsIn(deployment["source"]).ShouldBe(PathsIn(real["source"]), ignoreOrder: true);
        }
    }

    private static async Task<JsonNode> DeployAsync(RunScripts scripts, string setup)
    {
        var (run, id) = await scripts.ApproveAfterAsync($"{setup}{Job}{RunScripts.Ask} --concurrency demo -- ./deploy.sh", "true");
        run.Exit.ShouldBe(0, run.Error);
        return await scripts.Ann.GetAsync(id);
    }

    private static IEnumerable<string> PathsIn(JsonNode? node) => node switch
    {
        JsonObject members => members.SelectMany(member => PathsIn(member.Value).Select(path => $"/{member.Key}{path}")),
        JsonArray { Count: > 0 } items => PathsIn(items[0]),
        _ => [""],
    };
}
