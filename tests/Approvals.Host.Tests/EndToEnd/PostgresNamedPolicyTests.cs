using Approvals.Testing;
using Npgsql;

namespace Approvals.Host.Tests.EndToEnd;

[Collection(WithPostgresServices.Name)]
[Trait("Tier", "Exhaustive")]
public sealed class PostgresNamedPolicyTests(PostgresServices services) : NamedPolicyTests(services)
{
    [Fact]
    public async Task What_an_older_node_would_misread_is_put_off_while_one_is_up_and_keeps_such_nodes_from_starting_afterwards()
    {
        var asked = new { title = "Deploy", approvers = new[] { "user:ann@company.com" }, validForMs = 60_000 };
        await PostgresServer.ExecuteAsync(services.Database, $"""
            INSERT INTO cluster_nodes (id, state, version, started_at, heartbeat_at, armed, akka_address, akka_uid)
            VALUES ('older', 'up', '0.1.0', now(), now() + interval '1 hour', 0, 'akka.tcp://approvals@127.0.0.1:{Ports.Free()}', 1);
            UPDATE schema_migrations SET compatible_from = 1
            """);
        try
        {
            await BothAnswerAsync(503);
            var refused = await services.Two.PostAsync(Ci, "/api/approvals", asked);
            refused.ExpectProblem(503, "unavailable");
            refused.String("detail").ShouldContain("older version");
            (await services.One.PostAsync(Ci, "/api/approvals", new { title = "Deploy", approvers = new[] { "user:ann@company.com" } })).Expect(201);
            (await CompatibleFromAsync()).ShouldBe(1);
        }
        finally
        {
            await PostgresServer.ExecuteAsync(services.Database, "DELETE FROM cluster_nodes WHERE id = 'older'");
            await BothAnswerAsync(201);
        }

        (await CompatibleFromAsync()).ShouldBe(20);

        // Each node notices within a second.
        async Task BothAnswerAsync(int status)
        {
            foreach (var node in new[] { services.One, services.Two })
                await Eventually.Async(async () => (await node.PostAsync(Ci, "/api/approvals", asked)).Status == status, because: $"a node does not answer {status}");
        }
    }

    private async Task<int> CompatibleFromAsync()
    {
        await using var connection = new NpgsqlConnection(services.Database);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand("SELECT max(compatible_from) FROM schema_migrations", connection);
        return (int)(await command.ExecuteScalarAsync())!;
    }
}
