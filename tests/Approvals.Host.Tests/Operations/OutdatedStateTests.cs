using Approvals.Application.Maintenance;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Operations;

/// <summary>Version 0.6.0 stored the replacement of an approver as a delegation, which that approver could revoke.</summary>
[Trait("Tier", "CI")]
public sealed class OutdatedStateTests : IDisposable
{
    private const string ForgetReplacement = "state = json_remove(state, '$.delegations[0].replacedBy')";

    private static readonly User Ci = User.Of("ci", ["requester"]);
    private static readonly User Ann = User.Of("ann", ["approver"]);
    private static readonly User Operator = User.Of("olga", ["operator"]);

    private readonly string directory = Directory.CreateTempSubdirectory("approvals-outdated-").FullName;

    private string Database => Path.Combine(directory, "approvals.db");

    public void Dispose() => Directory.Delete(directory, recursive: true);

    [Fact]
    public async Task Approver_who_was_replaced_before_the_upgrade_cannot_take_the_vote_back()
    {
        var path = await ReplaceAnnAsync();
        await RunAsync("db", "migrate", "--to", "66");
        await ExecuteAsync($"UPDATE approval_requests SET {ForgetReplacement}");

        await using var service = new Service("sqlite", Database);

        await ShouldStayReplacedAsync(service, path);
        await ShouldBecomeCurrentAsync(service);
    }

    [Fact]
    public async Task Running_server_repairs_what_an_older_node_has_rewritten()
    {
        var path = await ReplaceAnnAsync();
        await using var service = new Service("sqlite", Database);
        (await service.GetAsync(Ann, path)).Expect(200);

        await ExecuteAsync($"UPDATE approval_requests SET version = version, {ForgetReplacement}");

        (await RunAsync("rebuild", "--check")).ShouldContain(" 0 different");
        (await service.GetAsync(Ci, path["/api".Length..] + "/timeline")).Expect(200).Text.ShouldContain("all hashes match");
        await ShouldStayReplacedAsync(service, path);
        await ShouldBecomeCurrentAsync(service);
    }

    private static async Task ShouldStayReplacedAsync(Service service, string path)
    {
        (await service.SendAsync(Ann, HttpMethod.Delete, path + "/delegate", null)).Expect(403);
        (await service.PostAsync(Ann, path + "/approve")).Expect(403);
    }

    private async Task ShouldBecomeCurrentAsync(Service service)
    {
        var rebuilds = service.Services.GetRequiredService<IRebuildStatus>();
        await Eventually.Async(async () => (await rebuilds.PendingAsync(default)).Count == 0, because: "the rebuild did not finish");
        (await RunAsync("rebuild", "--check")).ShouldBe("1 approvals, 0 different, 0 erased and skipped\n");
    }

    private async Task<string> ReplaceAnnAsync()
    {
        await using var service = new Service("sqlite", Database);
        var created = await service.PostAsync(Ci, "/api/approvals", new { title = "Release", approvers = (string[])["user:ann"] });
        var path = "/api/approvals/" + created.Expect(201).String("id");
        (await service.PostAsync(Operator, path + "/replace", new { from = "user:ann", to = "user:bob" })).Expect(200);
        return path;
    }

    private async Task ExecuteAsync(string sql)
    {
        await using var connection = new SqliteConnection($"Data Source={Database};Pooling=false");
        await connection.OpenAsync();
#pragma warning disable CA2100 // The tests write the SQL themselves.
        await using var command = new SqliteCommand($"{sql} WHERE state LIKE '%replacedBy%'", connection);
#pragma warning restore CA2100
        (await command.ExecuteNonQueryAsync()).ShouldBe(1);
    }

    private async Task<string> RunAsync(params string[] command)
    {
        await using var output = new StringWriter { NewLine = "\n" };
        var settings = Settings.Read(TestLimits.Setting, ("Database:ConnectionString", Database));
        (await OperatorCommands.RunAsync(command, () => settings, output, output)).ShouldBe(0, output.ToString());
        return output.ToString();
    }
}
