using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests;

/// <summary>Version 0.2.0 would ignore a request's workload, so it must never run beside a node that accepts workload tokens.</summary>
[Trait("Tier", "Soak")]
public sealed class WorkloadUpgradeTests
{
    [Fact]
    public async Task Version_0_2_cannot_run_beside_workload_identity()
    {
        var released = ReleasedServer.Of("0.2.0");
        using var issuer = new LocalIssuer();
        (string, string)[] settings =
        [
            .. issuer.Settings("shop-deploy", "repository_id", PlatformClaims.RepositoryId)
                .Select(setting => (setting.Key.Replace(":", "__", StringComparison.Ordinal), setting.Value!)),
        ];
        await using var site = await NodesOnDatabase.PostgresAsync();
        var older = await site.StartNodeAsync();
        (await older.StopAsync()).ShouldBe(0, older.Output);
        older.Assembly = released;
        await older.StartAsync();

        var refusal = await Should.ThrowAsync<InvalidOperationException>(() => site.StartNodeAsync(settings));
        refusal.Message.ShouldContain("Auth:Workloads is set, but a node is running an older version");

        (await older.StopAsync()).ShouldBe(0, older.Output);
        await site.StartNodeAsync(settings);
        await Should.ThrowAsync<InvalidOperationException>(older.StartAsync);
        older.Output.ShouldContain("requires schema version 43 or later");
    }
}
