using Approvals.Application.Journal;
using Approvals.Application.Maintenance;
using Approvals.Storage.Migrations;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Storage.Tests.Migrations;

/// <summary>Only the previous release runs beside this one.</summary>
[Trait("Tier", "CI")]
public sealed class UnsupportedNodeTests : JournalContract
{
    private const string Heartbeat = "UPDATE cluster_nodes SET heartbeat_at = clock_timestamp()";

    private ISchema Schema => Services.GetRequiredService<ISchema>();

    protected override async Task<Database> NewDatabaseAsync() => await PostgresDatabaseOf.NewAsync();

    [Theory]
    [InlineData(14, null)]
    [InlineData(52, 52)]
    [InlineData(56, 56)]
    [InlineData(59, 59)]
    [InlineData(66, 59)]
    [InlineData(56, null)]
    public async Task Upgrade_is_refused_until_the_node_has_stopped(int schema, int? nodeSchema)
    {
        await Database.UseSchemaAsync(schema);
        await RegisterAsync(nodeSchema);
        var missing = (await Schema.CompareAsync(default)).Missing;

        await ShouldRefuseAsync(Schema.PrepareAsync(default));
        await ShouldRefuseAsync(Services.GetRequiredService<IUpgradePlan>().ReadAsync(default));

        await Database.QueryAsync("UPDATE cluster_nodes SET state = 'gone'");
        (await Schema.PrepareAsync(default)).Missing.ShouldBe(missing);
        (await Schema.CompareAsync(default)).IsNone.ShouldBeTrue();
    }

    [Fact]
    public async Task Node_of_the_previous_release_keeps_running()
    {
        await Schema.RevertAsync(RollbackPlan.PreviousSchema, allowDataLoss: false, default);
        await RegisterAsync(RollbackPlan.PreviousSchema);

        await WithHeartbeatsAsync(Schema.PrepareAsync(default));

        await Database.QueryAsync(Heartbeat);
        (await IsRemovedAsync()).ShouldBeFalse();
    }

    /// <summary>A crashed node and a restored dump look the same as a suspended node.</summary>
    [Fact]
    public async Task Silent_node_does_not_prevent_the_upgrade_and_is_removed_when_it_returns()
    {
        await Database.UseSchemaAsync(56);
        await RegisterAsync(56);
        var time = new FakeTimeProvider();
        await using var upgrading = Database.Compose(time);

        await time.AdvanceUntilAsync(upgrading.GetRequiredService<ISchema>().PrepareAsync(default));

        await Database.QueryAsync(Heartbeat);
        (await IsRemovedAsync()).ShouldBeTrue();
    }

    [Theory]
    [InlineData(RollbackPlan.PreviousSchema - 1)]
    [InlineData(null)]
    public async Task Node_that_registers_after_the_upgrade_is_removed(int? nodeSchema)
    {
        await RegisterAsync(nodeSchema);

        (await IsRemovedAsync()).ShouldBeTrue();
    }

    /// <param name="schema">Null for a node from before the column existed.</param>
    private async Task RegisterAsync(int? schema)
    {
        var (column, value) = schema is null ? ("", "") : (", schema_version", $", {schema}");
        await Database.QueryAsync(
            $"""
            INSERT INTO cluster_nodes (id, akka_address, akka_uid, state, version, started_at, heartbeat_at{column})
            VALUES ('old', 'akka.tcp://old', 1, 'up', '0.0.0', now(), now() + interval '1 day'{value})
            """);
    }

    private async Task<bool> IsRemovedAsync() =>
        (bool)(await Database.QueryAsync("SELECT removed_at IS NOT NULL FROM cluster_nodes"))[0][0]!;

    private async Task ShouldRefuseAsync(Task upgrade)
    {
        var refusal = await Should.ThrowAsync<SchemaException>(WithHeartbeatsAsync(upgrade));
        refusal.Message.ShouldContain("node old is running a version before 0.8.0");
        refusal.Message.ShouldContain(UnsupportedNodes.Remedy);
    }

    private async Task WithHeartbeatsAsync(Task work)
    {
        await Eventually.Async(async () =>
        {
            await Database.QueryAsync(Heartbeat);
            return work.IsCompleted;
        });
        await work;
    }
}
