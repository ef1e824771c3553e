using Approvals.Application.Cluster;
using Approvals.Host.Tests.Support;
using Approvals.Storage.Migrations;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.EndToEnd;

/// <summary>A row in <c>cluster_nodes</c> stands for a running node of the previous release.</summary>
[Trait("Tier", "Exhaustive")]
public sealed class PreviousReleaseNodeTests
{
    private static readonly User Ci = User.Of("ci@company.com", ["requester"]);
    private static readonly User Root = User.Of("root@company.com", ["operator"]);
    private static readonly User Ann = User.Approver("ann@company.com");
    private static readonly string[] Approvers = ["user:ann@company.com"];

    [Fact]
    public async Task Guards_refuse_until_the_node_stops_and_only_an_exclusion_prevents_its_return()
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var service = new Service("postgres", database);
        var request = new { title = "Deploy", approvers = Approvers, concurrency = "production" };
        var older = service.Services.GetRequiredService<IOlderVersions>();
        await PostgresServer.ExecuteAsync(database, $"""
            INSERT INTO cluster_nodes (id, state, version, schema_version, started_at, heartbeat_at, armed, akka_address, akka_uid)
            VALUES ('older', 'up', '{RollbackPlan.PreviousRelease}', {RollbackPlan.PreviousSchema}, now(), now() + interval '1 hour', 0,
              'akka.tcp://approvals@127.0.0.1:{Ports.Free()}', 1)
            """);
        var id = (await service.PostAsync(Ci, "/api/approvals", request)).Expect(201).String("id");
        (await service.PostAsync(Ann, $"/api/approvals/{id}/approve", new { })).Expect(200);
        Task<Reply> ReleaseAsync() => service.PostAsync(Ci, $"/api/approvals/{id}/release", new { running = id, reason = "It died" });
        Task<RollbackPlan?> ReadPlanAsync() => RollbackPlan.ReadAsync(service.Services, RollbackPlan.PreviousSchema, default);

        var refused = await ReleaseAsync();
        refused.ExpectProblem(503, "unavailable");
        refused.String("detail").ShouldContain("older version");
        object[] weekly = [new { from = "fri 16:00", until = "mon 08:00" }];
        var schedule = new { reason = "Weekend", timeZone = "UTC", weekly };
        (await service.PostAsync(Root, "/api/freeze-schedules", schedule)).ExpectProblem(503, "unavailable");
        await Should.ThrowAsync<OlderVersionException>(() => older.ShutOutAsync(NewFeature.OwnRelease, default));

        await PostgresServer.ExecuteAsync(database, "DELETE FROM cluster_nodes WHERE id = 'older'");
        (await ReleaseAsync()).Expect(200);
        (await ReadPlanAsync()).ShouldBeNull();
        await older.ShutOutAsync(NewFeature.OwnRelease, default);
        (await ReadPlanAsync()).ShouldNotBeNull();
    }
}
