using Approvals.Cluster.Tests.Restoring;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Upgrades;

/// <summary>A release before the previous one never shares a database with this build. It upgrades with a stop.</summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class UpgradeWithStopTests
{
    private const string Remedy = "stop all nodes before you upgrade (on Kubernetes, scale the deployment to zero)";

    /// <summary>Leaves out the rows that an idle node changes, and the lines in which <c>pg_dump</c> writes a random key.</summary>
    private const string Dump = """
        pg_dump approvals --exclude-table-data=cluster_nodes --exclude-table-data='server_*' | grep -v '^.\(un\)\?restrict '
        psql approvals -Atc 'SELECT id, removed_at FROM cluster_nodes'
        """;

    private static readonly Person Ci = Person.Of("ci", "requester");
    private static readonly Person Ann = Person.Of("ann", "approver");

    private readonly string released = ReleasedServer.Predecessor;

    [Fact]
    public async Task Server_and_commands_refuse_beside_0_7_0_and_change_nothing()
    {
        await using var site = await Installation.CreateAsync("postgres");
        await site.StartAsync(released);
        var path = await CreateAsync(site.Node);
        await Eventually.Async(async () => await site.RunAsync("psql approvals -Atc 'SELECT 1 FROM approval_intents'") == "");
        var before = await site.RunAsync(Dump);

        foreach (var arguments in new[] { $"--urls http://127.0.0.1:{Ports.Free()}", "db migrate", "db migrate --dry-run", "doctor" })
        {
            var refusal = await Should.ThrowAsync<InvalidOperationException>(() => site.RunAsync($"approvals-server {arguments}"));
            refusal.Message.ShouldContain("ended with 1:");
            refusal.Message.ShouldContain("is running a version before 0.8.0");
            refusal.Message.ShouldContain(Remedy);
        }

        (await site.RunAsync(Dump)).ShouldBe(before);
        (await Ann.PostAsync(site.Node.Client, path + "/approve")).Text("status").ShouldBe("approved");
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Version_0_7_0_upgrades_after_a_stop_and_cannot_start_again(string provider)
    {
        await using var site = await Installation.CreateAsync(provider);
        await site.StartAsync(released);
        var path = await CreateAsync(site.Node);
        var refusal = await Should.ThrowAsync<InvalidOperationException>(() => site.RunAsync("approvals-server db migrate"));
        refusal.Message.ShouldContain(provider == "sqlite" ? "Stop that process first" : Remedy);
        await site.StopAsync();

        await site.StartAsync();
        (await Ann.PostAsync(site.Node.Client, path + "/approve")).Text("status").ShouldBe("approved");
        (await Ci.PostAsync(site.Node.Client, path + "/start", key: "run")).Status.ShouldBe(200);
        await Eventually.Async(async () => await site.RunAsync("approvals-server db migrate --dry-run") == "Nothing to do.\n");
        (await site.RunAsync("approvals-server doctor || true")).ShouldContain("version 0.8.0 can start on this database");
        await site.StopAsync();

        await Should.ThrowAsync<InvalidOperationException>(() => site.StartAsync(released));
        await Eventually.Async(() => site.Node.Output.Contains("requires schema version 66 or later", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Node_that_checked_the_schema_before_the_upgrade_exits_when_it_registers()
    {
        await using var site = await Installation.CreateAsync("postgres");
        // Without the mark, the node passes the check of the schema, as it would have just before the migration.
        await site.RunAsync("approvals-server db migrate; psql approvals -c 'UPDATE schema_migrations SET compatible_from = 1'");

        await Should.ThrowAsync<InvalidOperationException>(() => site.StartAsync(released));

        await Eventually.Async(() => site.Node.Output.Contains("removed it from the cluster", StringComparison.Ordinal));
    }

    private static async Task<string> CreateAsync(HostProcess node) =>
        "/api/approvals/" + (await Ci.PostAsync(node.Client, "/api/approvals", new { title = "Deploy" })).Text("id");
}
