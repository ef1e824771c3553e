using Approvals.Host.Tests.Accounts;
using Approvals.Testing;

namespace Approvals.Host.Tests.Restores;

/// <summary>A restore reports what it has carried over, and what the operator must repeat.</summary>
[Trait("Tier", "CI")]
public sealed class RestoreReportTests
{
    private static readonly string Root = LocalSite.Operator;
    private static readonly string Ann = Tokens.Create("ann", ["approver"], []);

    [MatrixTheory(CiCases = 1)]
    [InlineData("sqlite", true)]
    [InlineData("sqlite", false)]
    [InlineData("postgres", true)]
    public async Task Removed_schedule_is_one_lost_change(string provider, bool carriesOver)
    {
        await using var server = new RestoredSite(provider);
        await server.StartAsync();
        var weekly = new[] { TestFreezes.SpanAround(TimeProvider.System.GetUtcNow()) };
        var schedule = await CreateAsync(server, "/api/freeze-schedules", new { reason = "Weekend", timeZone = "UTC", weekly });
        var freeze = await CreateAsync(server, "/api/freezes", new { reason = "Incident" });
        await server.BackUpAsync();
        await server.Site.CallAsync(Root, HttpMethod.Delete, $"/api/freezes/{freeze}");
        await server.RestartAsync();
        await server.Site.CallAsync(Root, HttpMethod.Delete, $"/api/freeze-schedules/{schedule}");

        var lines = (await server.RestoreAsync(carriesOver)).Split('\n');

        lines.Where(line => line.Contains("freeze.schedule-removed", StringComparison.Ordinal)).ShouldHaveSingleItem()
            .ShouldContain(schedule);
        lines.Where(line => line.Contains("freeze.lifted", StringComparison.Ordinal)).ShouldHaveSingleItem().ShouldContain(freeze);
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Start_without_a_time_is_carried_over_from_an_older_version(string provider)
    {
        await using var server = new RestoredSite(provider);
        await server.StartAsync();
        var path = await server.Site.AskAsync("user:ann");
        (await server.Site.CallAsync(Ann, HttpMethod.Post, path + "/approve")).Status.ShouldBe(200);
        var backup = await server.BackUpAsync();
        await server.Site.SqlAsync($"INSERT INTO collected_decisions (approval_id, collected_by) VALUES ('{path[^36..]}', 'earlier run')");
        await server.StopAsync();
        await Support.EarlierDatabase.UseSchemaAsync(provider, server.Database, 43);

        var output = await server.RestoreOnceAsync(backup);

        output.ShouldContain("started approvals: 1");
        output.ShouldNotContain("Not carried over");
        await server.StartAsync();
        (await server.Site.CallAsync(Root, HttpMethod.Post, path + "/start")).Status.ShouldBeOneOf(409, 410);
    }

    private static async Task<string> CreateAsync(RestoredSite server, string path, object body) =>
        (await server.Site.CallAsync(Root, HttpMethod.Post, path, body)).Json.GetProperty("id").GetString()!;
}
