using System.Net;
using Approvals.Application.Journal;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Npgsql;

namespace Approvals.Host.Tests.Operations;

[Trait("Tier", "CI")]
public sealed class SchemaGateTests
{
    private static readonly User Ann = User.Approver("ann@example.com");

    [Fact]
    public async Task Node_refuses_calls_and_joins_no_cluster_until_the_upgrade_has_ended()
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        var upgrade = new UnfinishedUpgrade();
        await using var service = new Service("postgres", database)
        {
            ChangeServices = services => services.Replace(ServiceDescriptor.Singleton<ISchema>(upgrade)),
        };
        using var client = service.Server.CreateClient();

        // The pauses between these attempts are longer than a heartbeat interval.
        await Eventually.Async(() => upgrade.Attempts >= 4);
        (await client.GetAsync("/health/live")).StatusCode.ShouldBe(HttpStatusCode.OK);
        (await client.GetAsync("/health/ready")).StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
        foreach (var path in new[] { "/api/approvals/pending", "/" })
        {
            using var refused = await client.GetAsync(path);
            refused.StatusCode.ShouldBe(HttpStatusCode.ServiceUnavailable);
            (await refused.Content.ReadAsStringAsync()).ShouldContain("is being upgraded");
        }

        (await CountNodesAsync(database)).ShouldBe(0);

        upgrade.HasEnded = true;
        (await service.GetAsync(Ann, "/api/approvals/pending")).Expect(200);
        await Eventually.Async(async () => await CountNodesAsync(database) == 1);
    }

    private static async Task<long> CountNodesAsync(string database)
    {
        await using var source = NpgsqlDataSource.Create(database);
        await using var count = source.CreateCommand("SELECT count(*) FROM cluster_nodes");
        return (long)(await count.ExecuteScalarAsync())!;
    }

    /// <summary>The database itself works, so only the gate keeps the node from using it.</summary>
    private sealed class UnfinishedUpgrade : ISchema
    {
        private static readonly SchemaDifference None = new([], []);

        public int Attempts { get; private set; }

        public bool HasEnded { get; set; }

        public Task<SchemaDifference> PrepareAsync(CancellationToken cancellationToken, Action<long, string>? progress = null)
        {
            Attempts++;
            return HasEnded ? Task.FromResult(None) : throw new JournalUnavailableException("The upgrade was interrupted.");
        }

        public Task<SchemaDifference> CompareAsync(CancellationToken cancellationToken) => Task.FromResult(None);

        public Task<IReadOnlyList<string>> RevertAsync(int version, bool allowDataLoss, CancellationToken cancellationToken) =>
            throw new NotSupportedException();

        public Task<IReadOnlyList<string>> OutdatedIndexesAsync(CancellationToken cancellationToken) =>
            Task.FromResult<IReadOnlyList<string>>([]);
    }
}
