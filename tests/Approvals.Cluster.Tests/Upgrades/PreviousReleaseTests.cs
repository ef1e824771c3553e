using Approvals.Cluster.Tests.Restoring;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Upgrades;

/// <summary>The previous release works on a database that this version has upgraded completely.</summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class PreviousReleaseTests
{
    private static readonly Person Ci = Person.Of("ci", "requester");
    private static readonly Person Ann = Person.Of("ann", "approver");
    private static readonly Person Olga = Person.Of("olga", "operator");

    private static readonly Uri KeySet = new("/.well-known/jwks.json", UriKind.Relative);

    private static string PreviousServer => $"dotnet '{ReleasedServer.Previous}'";

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Previous_release_starts_without_a_rollback_and_reverts_its_own_migrations_after_one(string provider)
    {
        await using var site = await Installation.CreateAsync(provider);
        await site.RunAsync($"{PreviousServer} db migrate; approvals-server db migrate");

        await site.StartAsync(ReleasedServer.Previous);
        var older = await ApproveAsync(site.Node.Client);
        var newer = await ApproveAsync(site.Node.Client);
        (await Ci.PostAsync(site.Node.Client, newer + "/start", key: "run")).Status.ShouldBe(200);
        await ShouldListAsSupersededAsync(site.Node.Client, older);
        await site.StopAsync();
        (await site.RunAsync("approvals-server db migrate --dry-run")).ShouldNotContain("index layout");

        // This reverts the migrations that created the dropped triggers and indexes.
        await site.RunAsync($"approvals-server db migrate --to 59; {PreviousServer} rebuild --check");
        (await site.RunAsync($"{PreviousServer} db migrate --to 56")).ShouldContain("0059_request_columns rolled back");
        await site.StartAsync();
        await ShouldListAsSupersededAsync(site.Node.Client, older);
        await site.StopAsync();
        await site.RunAsync("approvals-server db migrate; approvals-server db migrate --to 59");
        (await site.RunAsync($"{PreviousServer} db migrate --to 28 --allow-data-loss")).ShouldContain("0034_routing rolled back");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Previous_release_keeps_its_keys_with_the_setting_that_doctor_prints(bool isUpgraded)
    {
        await using var site = await Installation.CreateAsync("sqlite");
        await site.StartAsync(isUpgraded ? ReleasedServer.Previous : null);
        var keys = await site.Node.Client.GetStringAsync(KeySet);
        await site.StopAsync();
        await site.StartAsync();
        await site.StopAsync();

        await site.UseGeneratedKeyFileAsync();
        await site.StartAsync(ReleasedServer.Previous);

        (await site.Node.Client.GetStringAsync(KeySet)).ShouldBe(keys, "a server replaces a key that it cannot decrypt");
    }

    [Fact]
    public async Task Environment_is_refused_beside_the_previous_release()
    {
        await using var cluster = await TestCluster.StartReleasedAsync(2, ReleasedServer.Previous);
        var current = cluster.Nodes[0].Host;
        var previous = cluster.Nodes[1].Host;
        (await current.StopAsync()).ShouldBe(0, current.Output);
        current.Assembly = TestedPrograms.Server;
        await current.StartAsync();
        await cluster.MendAsync();

        (await PutAsync("", "production")).Status.ShouldBe(503);
        (await PutAsync("?dryRun=true", "production")).Status.ShouldBe(200);
        (await PutAsync("", environment: null)).Status.ShouldBe(201);

        (await previous.StopAsync()).ShouldBe(0, previous.Output);
        await Eventually.Async(async () => (await PutAsync("", "production")).Status == 200);

        Task<Reply> PutAsync(string query, string? environment) =>
            Olga.SendAsync(current.Client, HttpMethod.Put, "/api/policies/deploy" + query, new { environment });
    }

    [Fact]
    public async Task Previous_release_starts_after_an_environment_only_with_a_rollback_that_loses_it()
    {
        await using var site = await Installation.CreateAsync("sqlite");
        await site.StartAsync();
        var saved = await Olga.SendAsync(site.Node.Client, HttpMethod.Put, "/api/policies/deploy", new { environment = "production" });
        saved.Status.ShouldBe(201);
        await site.StopAsync();

        var start = await Should.ThrowAsync<InvalidOperationException>(() => site.RunAsync($"{PreviousServer} db migrate"));
        var rollback = await Should.ThrowAsync<InvalidOperationException>(() => site.RunAsync("approvals-server db migrate --to 59"));

        start.Message.ShouldContain("Upgrade the server");
        rollback.Message.ShouldContain("Environments of policies", Case.Insensitive);
        await site.RunAsync("approvals-server db migrate --to 59 --allow-data-loss");
        await site.StartAsync(ReleasedServer.Previous);
        (await Olga.GetAsync(site.Node.Client, "/api/policies/deploy")).Status.ShouldBe(200);
    }

    private static async Task<string> ApproveAsync(HttpClient node)
    {
        var created = await Ci.PostAsync(node, "/api/approvals", new { title = "Deploy", concurrency = "production" });
        var path = "/api/approvals/" + created.Text("id");
        (await Ann.PostAsync(node, path + "/approve")).Text("status").ShouldBe("approved");
        return path;
    }

    /// <summary>A superseded approval is listed as revoked. The list finds it through the columns of its concurrency group.</summary>
    private static async Task ShouldListAsSupersededAsync(HttpClient node, string path)
    {
        var list = await Ci.GetAsync(node, "/api/approvals/history?effectiveStatus=revoked");
        list.Status.ShouldBe(200, list.Body.ToString());
        var listed = list.Body!.Value.GetProperty("items").EnumerateArray().ShouldHaveSingleItem();
        path.ShouldEndWith(listed.GetProperty("id").GetString()!);
    }
}
