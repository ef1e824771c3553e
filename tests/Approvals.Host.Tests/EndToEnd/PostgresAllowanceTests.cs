using Approvals.Testing;

namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class PostgresAllowanceTests(PostgresServices services) : AllowanceTests(services)
{
    [Fact]
    public async Task Request_that_can_be_allowed_is_put_off_while_a_node_is_up_that_knows_no_allowances()
    {
        var agent = await AgentAsync();
        await PostgresServer.ExecuteAsync(services.Database, $"""
            INSERT INTO cluster_nodes (id, state, version, started_at, heartbeat_at, armed, akka_address, akka_uid, schema_version)
            VALUES ('before-allowances', 'up', '0.1.0', now(), now() + interval '1 hour', 0, 'akka.tcp://approvals@127.0.0.1:{Ports.Free()}', 1, 25)
            """);
        try
        {
            await Eventually.Async(async () => (await services.Two.PostAsync(agent, "/api/approvals", new { title = "Run" })).Status == 503, because: "the older node is not noticed");
            (await services.Two.PostAsync(User.Of("free@company.com", ["requester"]), "/api/approvals", new { title = "Run", validForMs = 1000 })).Expect(201);
        }
        finally
        {
            await PostgresServer.ExecuteAsync(services.Database, "DELETE FROM cluster_nodes WHERE id = 'before-allowances'");
        }

        foreach (var node in new[] { services.One, services.Two })
            await Eventually.Async(async () => (await node.PostAsync(agent, "/api/approvals", new { title = "Run" })).Status == 201, because: "the older node is gone");
    }
}
