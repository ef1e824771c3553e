using Approvals.Cluster.Tests.Regions;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.NodeFailures;

/// <summary>Each approval has an actor on two nodes. The actor on one node is stale, because it has not received the changes of the other node.</summary>
[Collection("Two regions")]
public sealed class StaleActorTests(TwoRegions shared)
{
    private static readonly Person Requester = Person.Of("ci@example.com", "requester", "operator");
    private static readonly Person Ann = Person.Of("ann@example.com", "approver");
    private static readonly Person Bob = Person.Of("bob@example.com", "approver");

    private readonly HttpClient a = shared.Regions[0].Client;
    private readonly HttpClient b = shared.Regions[1].Client;

    [Fact]
    public async Task Vote_retracted_on_another_node_can_be_cast_again_at_a_stale_actor()
    {
        var path = await CreateAsync(min: 2);
        (await Ann.PostAsync(b, path + "/approve")).Status.ShouldBe(200, "the actor on B now remembers Ann's vote");
        (await Ann.DeleteAsync(a, path + "/vote")).Status.ShouldBe(200);
        var again = await Ann.PostAsync(b, path + "/approve");
        again.Status.ShouldBe(200);
        again.Number("version").ShouldBe(4);
        (await VotersAsync(path)).ShouldBe(["user:ann@example.com"]);
    }

    [Fact]
    public async Task Retraction_at_a_stale_actor_is_not_treated_as_a_repetition()
    {
        var path = await CreateAsync(min: 2);
        await Ann.PostAsync(a, path + "/approve");
        await Ann.DeleteAsync(b, path + "/vote");
        await Ann.PostAsync(a, path + "/approve");
        (await Ann.DeleteAsync(b, path + "/vote")).Number("version").ShouldBe(5);
        (await VotersAsync(path)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Delegation_at_a_stale_actor_is_not_treated_as_a_repetition()
    {
        var path = await CreateAsync(min: 1);
        var toBob = new { to = "user:bob@example.com" };
        await Ann.PostAsync(a, path + "/delegate", toBob);
        await Ann.DeleteAsync(b, path + "/delegate");
        (await Ann.PostAsync(a, path + "/delegate", toBob)).Number("version").ShouldBe(4);
        (await Ann.DeleteAsync(b, path + "/delegate")).Number("version").ShouldBe(5);
        (await Ann.PostAsync(a, path + "/approve")).Text("status").ShouldBe("approved");
    }

    [Fact]
    public async Task Vote_at_a_stale_actor_is_not_refused_for_an_outdated_reason()
    {
        var path = await CreateAsync(min: 2);
        await Ann.PostAsync(a, path + "/approve");
        (await Ann.PostAsync(a, path + "/reject", new { reason = "no" })).Status.ShouldBe(409);
        await Ann.DeleteAsync(b, path + "/vote");
        (await Ann.PostAsync(a, path + "/reject", new { reason = "no" })).Text("status").ShouldBe("rejected");
    }

    [Fact]
    public async Task Command_at_a_stale_actor_returns_the_decision_of_another_node()
    {
        (HttpMethod Method, string Path, object? Body)[] commands =
        [
            (HttpMethod.Post, "/approve", null),
            (HttpMethod.Post, "/reject", new { reason = "no" }),
            (HttpMethod.Delete, "/vote", null),
            (HttpMethod.Post, "/delegate", new { to = "user:eve@example.com" }),
        ];
        foreach (var (method, command, body) in commands)
        {
            var path = await CreateAsync(min: 1);
            await Ann.PostAsync(a, path + "/comments", new { text = "the actor on A is active now" });
            await Bob.PostAsync(b, path + "/approve");
            var late = await Ann.SendAsync(a, method, path + command, body);
            late.Status.ShouldBe(409, command);
            late.Text("code").ShouldBe("already-decided", command);
            late.Body!.Value.GetProperty("approval").GetProperty("status").GetString().ShouldBe("approved", command);
        }
    }

    [Fact]
    public async Task Comment_at_a_stale_actor_is_accepted_and_its_response_shows_the_decision()
    {
        var path = await CreateAsync(min: 1);
        await Ann.PostAsync(a, path + "/comments", new { text = "the actor on A is active now" });
        await Bob.PostAsync(b, path + "/approve");
        var late = await Ann.PostAsync(a, path + "/comments", new { text = "late" });
        late.Status.ShouldBe(201);
        late.Text("status").ShouldBe("approved");
    }

    [Fact]
    public async Task Cancel_override_and_reminder_at_a_stale_actor_return_already_decided()
    {
        var path = await CreateAsync(min: 1);
        await Ann.PostAsync(a, path + "/comments", new { text = "active" });
        await Bob.PostAsync(b, path + "/approve");
        (await Requester.PostAsync(a, path + "/cancel", new { reason = "late" })).Text("code").ShouldBe("already-decided");
        (await Requester.PostAsync(a, path + "/override", new { outcome = "rejected", reason = "late" })).Text("code").ShouldBe("already-decided");
        (await Requester.PostAsync(a, path + "/remind")).Text("code").ShouldBe("already-decided");
    }

    [Fact]
    public async Task Wait_on_one_node_ends_after_a_decision_on_another()
    {
        var path = await CreateAsync(min: 1);
        var waiting = Requester.GetAsync(a, path + "/decision?wait=30");
        await Ann.PostAsync(b, path + "/approve");
        (await waiting).Text("status").ShouldBe("approved");
    }

    private async Task<string> CreateAsync(int min)
    {
        var created = await Requester.PostAsync(a, "/api/approvals", new
        {
            title = "Deploy",
            approvers = new[] { "user:ann@example.com", "user:bob@example.com" },
            requireMinApprovers = min,
            timeoutMs = 3_600_000,
        });
        created.Status.ShouldBe(201);
        return "/api/approvals/" + created.Text("id");
    }

    private async Task<List<string>> VotersAsync(string path) =>
        [.. (await Requester.GetAsync(a, path)).Body!.Value.GetProperty("votes").EnumerateArray().Select(vote => vote.GetProperty("by").GetString()!)];
}
