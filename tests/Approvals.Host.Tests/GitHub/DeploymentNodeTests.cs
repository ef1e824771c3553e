using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.GitHub;

/// <summary>Several nodes, and nodes that end, in front of GitHub.</summary>
[Trait("Tier", "CI")]
public sealed class DeploymentNodeTests
{
    /// <summary>For what waits until nodes have joined or shards have moved.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private static readonly User Bob = User.Of("bob@company.com", ["approver", "operator"]);

    [Fact]
    public async Task Decision_of_a_node_that_ended_before_it_told_GitHub_is_told_by_the_next_one()
    {
        await using var github = await FakeGitHub.StartAsync();
        var run = github.Run("acme/checkout", "8ac41f0");
        var file = Path.Combine(Directory.CreateTempSubdirectory("approvals-github-").FullName, "approvals.db");
        string id;
        await using (var first = new Service("sqlite", "Data Source=" + file, github.SettingsOf()))
        {
            (await github.RequestAsync(first, run))!.Expect(202);
            id = await OnlyAsync(first);
            github.Down["acme/checkout"] = true;
            (await new Approval(first, id).Approve(Bob)).Expect(200);
        }

        run.Answers.ShouldBeEmpty();
        github.Down.Clear();
        await using (var next = new Service("sqlite", "Data Source=" + file, github.SettingsOf()))
        {
            _ = next.Client;
            await Eventually.Async(() => run.Answers.SequenceEqual(["approved"]), because: "the decision was lost with the node");
        }

        Directory.Delete(Path.GetDirectoryName(file)!, recursive: true);
        github.Faults.ShouldBeEmpty();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task One_of_two_nodes_fetches_what_GitHub_could_not_deliver_and_the_other_goes_on_when_it_is_gone()
    {
        await using var github = await FakeGitHub.StartAsync();
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var second = new Service("postgres", database, github.SettingsOf("2"));
        await using (var first = new Service("postgres", database, github.SettingsOf("1")))
        {
            _ = first.Client;
            _ = second.Client;
            // While the nodes join, both may believe that they have the shard.
            await Eventually.Async(async () => (await second.GetAsync(Bob, "/api/cluster")).Expect(200).Json.GetProperty("nodes").EnumerateArray().Count(node => node.GetProperty("state").GetString() == "up") == 2, Patience);
            await Eventually.Async(() => LastRounds(github).Distinct(StringComparer.Ordinal).Count() == 1, Patience, "both nodes look");
            (await github.RequestAsync(null, github.Run("acme/checkout", "8ac41f0"))).ShouldBeNull();
            (await OnlyAsync(first)).ShouldBe(await OnlyAsync(second));
        }

        github.CallsOfApp.Clear();
        (await github.RequestAsync(null, github.Run("acme/basket", "8ac41f0"))).ShouldBeNull();
        await Eventually.Async(async () => (await second.GetAsync(Bob, "/api/approvals/pending?workflowId=acme%2Fbasket")).Json.GetProperty("items").GetArrayLength() == 1, Patience, "nobody looks any more");
        github.Faults.ShouldBeEmpty();
    }

    /// <summary>The nodes, by their app, that made the last ten looks.</summary>
    private static List<string> LastRounds(FakeGitHub github) =>
        github.CallsOfApp.Where(call => call.Call == "GET /app/hook/deliveries").Select(call => call.App).TakeLast(10).ToList() is { Count: 10 } rounds ? rounds : ["too", "few"];

    private static async Task<string> OnlyAsync(Service service)
    {
        string? id = null;
        await Eventually.Async(
            async () => (id = (await service.GetAsync(Bob, "/api/approvals/pending?workflowId=acme%2Fcheckout")).Expect(200).Json.GetProperty("items").EnumerateArray().SingleOrDefault() is { ValueKind: System.Text.Json.JsonValueKind.Object } one ? one.GetProperty("id").GetString() : null) is not null,
            because: "nobody was asked");
        return id!;
    }
}
