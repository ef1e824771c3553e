using System.Text.Json;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Testing;

namespace Approvals.Host.Tests.Restores;

/// <summary>Commit 1 is live in the backup, and commit 3 is deployed afterward. Commit 2 must not replace it automatically.</summary>
[Trait("Tier", "CI")]
public sealed class LiveCommitTests
{
    private static readonly string Root = LocalSite.Operator;

    [MatrixTheory]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Complete_restore_keeps_the_commit_of_a_lost_run(string provider)
    {
        await using var server = await DeployAroundBackupAsync(provider);

        await server.RestoreAsync();

        (await LiveAsync(server)).GetProperty("commit").GetString().ShouldBe(Sources.IdOf(3));
        (await TryDeployAsync(server, Sources.Compared(2, 3))).ShouldContain("goes back from commit c3c3c3c");
        (await TryDeployAsync(server, Sources.At(2))).ShouldContain("A restore may have lost the record");
        (await TryDeployAsync(server, Sources.Compared(4, 3))).ShouldBe("deployed");
    }

    [MatrixTheory(CiCases = 1)]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Incomplete_restore_marks_the_live_run_until_a_rollback_or_a_new_commit_is_deployed(string provider)
    {
        await using var server = await DeployAroundBackupAsync(provider);

        await server.RestoreAsync(carriesOver: false);

        (await server.Site.CallAsync(Root, HttpMethod.Get, "/deployments")).Text.ShouldContain("Last known before a restore");
        (await TryDeployAsync(server, Sources.Compared(2, 1))).ShouldContain("A restore may have lost the record");
        var commit = new { id = Sources.IdOf(4), subject = "New", at = TimeProvider.System.GetUtcNow().AddMinutes(1) };
        var asked = await AskAsync(server, new { repository = Sources.Shop, commits = new[] { commit } });
        (await server.Site.CallAsync(Root, HttpMethod.Get, $"/api/approvals/{asked}")).Json.GetProperty("effectiveStatus").GetString()
            .ShouldBe("approved");
        (await TryDeployAsync(server, Sources.Compared(3, 1), rollback: true)).ShouldBe("deployed");
        (await LiveAsync(server)).GetProperty("restoredAt").ValueKind.ShouldBe(JsonValueKind.Null);
    }

    private static async Task<RestoredSite> DeployAroundBackupAsync(string provider)
    {
        var server = new RestoredSite(provider);
        await server.StartAsync();
        await server.Site.CallAsync(Root, HttpMethod.Put, "/api/policies/staging", new { environment = "staging", autoApprove = true });
        (await TryDeployAsync(server, Sources.At(1))).ShouldBe("deployed");
        await server.BackUpAsync();
        (await TryDeployAsync(server, Sources.Compared(3, 1))).ShouldBe("deployed");
        return server;
    }

    private static async Task<string> AskAsync(RestoredSite server, object source, bool rollback = false)
    {
        var body = new { policy = "staging", service = "shop", source, rollback };
        var created = await server.Site.CallAsync(Root, HttpMethod.Post, "/api/approvals", body);
        created.Status.ShouldBe(201, created.Text);
        return created.Json.GetProperty("id").ToString();
    }

    /// <returns>The refusal of the start, or <c>deployed</c>.</returns>
    private static async Task<string> TryDeployAsync(RestoredSite server, object source, bool rollback = false)
    {
        var path = $"/api/approvals/{await AskAsync(server, source, rollback)}";
        var started = await server.Site.CallAsync(Root, HttpMethod.Post, $"{path}/start", new { reportsResult = true });
        if (started.Status != 200)
            return started.Text;
        (await server.Site.CallAsync(Root, HttpMethod.Post, $"{path}/result", new { outcome = "succeeded" })).Status.ShouldBe(200);
        return "deployed";
    }

    private static async Task<JsonElement> LiveAsync(RestoredSite server) =>
        (await server.Site.CallAsync(Root, HttpMethod.Get, "/api/deployments")).Json.GetProperty("items")[0].GetProperty("live");
}
