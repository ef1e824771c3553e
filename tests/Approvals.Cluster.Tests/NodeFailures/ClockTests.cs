using System.Globalization;
using Approvals.Cluster.Tests.Regions;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.NodeFailures;

/// <summary>Nodes with a wrong clock. Only the clock of the database counts.</summary>
[Collection("Two regions")]
public sealed class ClockTests : IDisposable
{
    private static readonly Person Requester = Person.Of("ci@example.com", "requester");
    private static readonly Person Ann = Person.Of("ann@example.com", "approver");

    private readonly string clock = Path.GetTempFileName();

    public void Dispose() => File.Delete(clock);

    [Theory]
    [InlineData("+300")]
    [InlineData("-300")]
    public async Task Timeout_fires_by_the_database_clock_on_a_host_whose_clock_is_five_minutes_wrong(string offsetSeconds)
    {
        await File.WriteAllTextAsync(clock, offsetSeconds);
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var node = await Region.StartAsync(database, clockFile: clock);
        // A node knows the time of the database only to within one round trip, which may take long on a busy machine.
        var before = TimeProvider.System.GetUtcNow().AddMinutes(-1);
        var created = await Requester.PostAsync(node.Client, "/api/approvals", new { title = "Soon", approvers = new[] { "user:ann@example.com" }, timeoutMs = 1500 });
        created.Status.ShouldBe(201);
        TimeOf(created, "createdAt").ShouldBeInRange(before, TimeProvider.System.GetUtcNow(), "the database runs on this machine's clock");
        var path = "/api/approvals/" + created.Text("id");
        await StoredDeadlines.LatenessAsync(database, [created]);
        (await Ann.PostAsync(node.Client, path + "/approve")).Text("code").ShouldBe("already-decided");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Timeout_fires_by_the_database_clock_when_the_clock_of_the_host_is_changed()
    {
        await File.WriteAllTextAsync(clock, "0");
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using var node = await Region.StartAsync(database, clockFile: clock);
        var created = await Requester.PostAsync(node.Client, "/api/approvals", new { title = "Soon", approvers = new[] { "user:ann@example.com" }, timeoutMs = 4000 });
        await File.WriteAllTextAsync(clock, "300");
        var path = "/api/approvals/" + created.Text("id");
        var seen = await Requester.GetAsync(node.Client, path + "/decision?wait=1");
        (seen.Status == 204 || TimeProvider.System.GetUtcNow() >= TimeOf(created, "deadline")).ShouldBeTrue("decided before its time");
        await File.WriteAllTextAsync(clock, "-300");
        await StoredDeadlines.LatenessAsync(database, [created]);
    }

    private static DateTimeOffset TimeOf(Reply reply, string member) =>
        DateTimeOffset.Parse(reply.Text(member), CultureInfo.InvariantCulture);
}
