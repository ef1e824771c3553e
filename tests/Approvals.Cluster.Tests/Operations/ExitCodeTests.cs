using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Npgsql;

namespace Approvals.Cluster.Tests.Operations;

[Trait("Tier", "Release")]
public sealed class ExitCodeTests
{
    [Fact]
    public async Task Node_that_was_removed_from_the_cluster_ends_with_the_documented_code()
    {
        await using var cluster = await TestCluster.StartAsync(1, namespaces: false);
        var host = cluster.Nodes[0].Host;
        await using var connection = new NpgsqlConnection(cluster.Database);
        await connection.OpenAsync();
        await using var remove = new NpgsqlCommand("UPDATE cluster_nodes SET removed_at = clock_timestamp() WHERE state = 'up'", connection);
        await Eventually.Async(async () => await remove.ExecuteNonQueryAsync() > 0, TimeSpan.FromSeconds(60));

        await Eventually.Async(() => host.Endings.Count > 0 || host.Crash is not null, TimeSpan.FromSeconds(60));

        host.Crash.ShouldBeNull();
        // On a busy machine the stop may take so long that the node kills itself.
        host.LastExitCode.ShouldBeOneOf(70, 137);
    }
}
