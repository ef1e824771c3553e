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

        await site.RunAsync($"approvals-server db migrate --to 66; {PreviousServer} rebuild --check");
        (await site.RunAsync($"{PreviousServer} db migrate --to 59")).ShouldContain("0060_previous_release rolled back");
        await site.StartAsync();
        await ShouldListAsSupersededAsync(site.Node.Client, older);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Previous_release_reads_the_keys_with_the_generated_key_file(bool isUpgraded)
    {
        await using var site = await Installation.CreateAsync("sqlite");
        await site.StartAsync(isUpgraded ? ReleasedServer.Previous : null);
        var keys = await site.Node.Client.GetStringAsync(KeySet);
        await site.StopAsync();
        await site.StartAsync();
        await site.StopAsync();

        await site.StartAsync(ReleasedServer.Previous);

        (await site.Node.Client.GetStringAsync(KeySet)).ShouldBe(keys, "a server replaces a key that it cannot decrypt");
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
