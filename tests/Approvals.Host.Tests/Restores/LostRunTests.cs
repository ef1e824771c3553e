using Approvals.Host.Tests.Accounts;
using Approvals.Testing;

namespace Approvals.Host.Tests.Restores;

/// <summary>A restore keeps the starts of a concurrency group, even if the backup lacks their requests.</summary>
[Trait("Tier", "CI")]
public sealed class LostRunTests
{
    private static readonly string Root = LocalSite.Operator;
    private static readonly string Ann = Tokens.Create("ann", ["approver"], []);

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Restore_names_a_lost_run_and_no_page_links_to_it(string provider)
    {
        await using var server = new RestoredSite(provider);
        await server.StartAsync();
        var older = await ApproveAsync(server);
        await server.BackUpAsync();
        var run = await ApproveAsync(server);
        (await PostAsync(server, run, "start", new { reportsResult = true })).ShouldBe(200);
        (await PageAsync(server, older)).ShouldContain($"/approvals/{run}");
        (await PageAsync(server, await ApproveAsync(server))).ShouldContain($"/approvals/{run}");

        (await server.RestoreAsync()).ShouldContain($"approvals release ID --running {run} --reason");

        var waiting = await ApproveAsync(server);
        (await PageAsync(server, older)).ShouldNotContain($"/approvals/{run}");
        (await PageAsync(server, waiting)).ShouldNotContain($"/approvals/{run}");
        (await PageAsync(server, waiting)).ShouldContain($"belongs to request {run}");
        (await PostAsync(server, waiting, "start")).ShouldBe(408);
        (await PostAsync(server, waiting, "release", new { running = run, reason = "Lost in a restore" })).ShouldBe(200);
        (await PostAsync(server, waiting, "start")).ShouldBe(200);
    }

    [Fact]
    public async Task Restore_carries_over_a_change_of_the_environment_even_while_a_later_run_holds_its_group()
    {
        await using var server = new RestoredSite("sqlite");
        await server.StartAsync();
        await PutAsync("deploy", "staging");
        await PutAsync("other", "staging");
        var earlier = await DeployAsync("deploy", "billing");
        await DeployAsync("deploy", "shop");
        await server.BackUpAsync();
        await PutAsync("deploy", "production");
        (await PostAsync(server, await DeployAsync("other", "shop"), "start", new { reportsResult = true })).ShouldBe(200);

        await server.RestoreAsync();

        (await PostAsync(server, earlier, "start")).ShouldBe(409);
        (await PageAsync(server, earlier)).ShouldContain("environment has changed");

        Task PutAsync(string name, string environment) => server.Site.CallAsync(
            Root, HttpMethod.Put, $"/api/policies/{name}", new { environment, approvers = (string[])["user:ann"] });

        Task<string> DeployAsync(string policy, string service) => ApproveAsync(server, new { policy, service });
    }

    private static async Task<string> ApproveAsync(RestoredSite server, object? body = null)
    {
        body ??= new { title = "Deploy", concurrency = "production", approvers = (string[])["user:ann"] };
        var id = (await server.Site.CallAsync(Root, HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("id").ToString();
        (await server.Site.CallAsync(Ann, HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
        return id;
    }

    private static async Task<int> PostAsync(RestoredSite server, string id, string action, object? body = null) =>
        (await server.Site.CallAsync(Root, HttpMethod.Post, $"/api/approvals/{id}/{action}", body)).Status;

    private static async Task<string> PageAsync(RestoredSite server, string id) =>
        (await server.Site.CallAsync(Root, HttpMethod.Get, $"/approvals/{id}")).Text;
}
