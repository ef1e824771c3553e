using Approvals.Application.Cluster;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Http.Errors;
using Approvals.Storage.Migrations;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Cluster;

/// <summary>A row in <c>cluster_nodes</c> stands for a running node of the previous release.</summary>
[Trait("Tier", "CI")]
public sealed class PreviousReleaseNodeTests
{
    [Fact]
    public async Task Guards_refuse_until_the_node_stops_and_only_an_exclusion_prevents_its_return()
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var service = new Service("postgres", database);
        var older = service.Services.GetRequiredService<IOlderVersions>();
        await PostgresServer.ExecuteAsync(database, $"""
            INSERT INTO cluster_nodes (id, state, version, schema_version, started_at, heartbeat_at, armed, akka_address, akka_uid)
            VALUES ('older', 'up', '{RollbackPlan.PreviousRelease}', {RollbackPlan.PreviousSchema}, now(), now() + interval '1 hour', 0,
              'akka.tcp://approvals@127.0.0.1:{Ports.Free()}', 1)
            """);
        Task<RollbackPlan?> ReadPlanAsync() => RollbackPlan.ReadAsync(service.Services, default);

        foreach (var requirement in Enum.GetValues<SchemaRequirement>())
        {
            var refusal = await Should.ThrowAsync<OlderVersionException>(() => older.RequireAsync(requirement, default));
            Problems.Of(refusal).Status.ShouldBe(503);
        }

        await PostgresServer.ExecuteAsync(database, "DELETE FROM cluster_nodes WHERE id = 'older'");
        await older.RequireAsync(SchemaRequirement.NoOlderNodeRunning, default);
        (await ReadPlanAsync()).ShouldBeNull();
        await older.RequireAsync(SchemaRequirement.NoOlderNodeAgain, default);
        (await ReadPlanAsync()).ShouldNotBeNull().IsRequired.ShouldBeTrue();
    }

    [Fact]
    public async Task Environment_and_a_freeze_of_services_do_not_prevent_its_return()
    {
        await using var service = new Service("sqlite", null);
        var root = User.Of("root@company.com", ["operator"]);

        (await service.SendAsync(root, HttpMethod.Put, "/api/policies/deploy", new { environment = "production" })).Expect(201);
        (await service.PostAsync(root, "/api/freezes", new { reason = "Outage", services = (string[])["shop"] })).Expect(201);

        (await RollbackPlan.ReadAsync(service.Services, default)).ShouldBeNull();
    }
}
