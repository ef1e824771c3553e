using System.Text.Json;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Testing;

namespace Approvals.Host.Tests.OutOfOffice;

/// <summary>No request waits silently for someone who is away or has left.</summary>
[Collection(WithLocalSite.Name)]
public sealed class AbsenceTests(SharedLocalSite shared)
{
    private static readonly string Root = LocalSite.Operator;

    private string Erin { get; } = Unique.Email("erin");

    private string Finn { get; } = Unique.Email("finn");

    private string Dba { get; } = Unique.Name("dba");

    [MatrixTheory]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Delegate_of_the_only_member_gets_pending_and_new_requests(string provider)
    {
        var site = await shared.OnAsync(provider);
        var ops = Unique.Name("ops");
        using var erin = await site.JoinAsync(Erin, ["approver"], [Dba, ops]);
        using var finn = await site.JoinAsync(Finn, ["approver"]);
        (await site.JoinAsync(Unique.Email("gil"), ["approver"], [ops])).Dispose();
        var covered = await site.AskAsync("group:" + ops);
        List<string> stuck = [await site.AskAsync("user:" + Erin), await site.AskAsync("group:" + Dba)];

        await LeaveAsync(site);
        stuck.Add(await site.AskAsync("group:" + Dba));

        foreach (var request in stuck)
            await Eventually.Async(async () => await DelegationsAsync(site, request) == 1, because: request);
        (await DelegationsAsync(site, covered)).ShouldBe(0);
        (await finn.GetAsync(stuck[2]["/api".Length..])).Text.ShouldContain("is out of office until");
        (await site.CallAsync(Root, HttpMethod.Get, "/people?q=" + Erin)).Text.ShouldContain("Away until");
        var vote = await site.CallAsync(Testing.Tokens.Create(Finn, ["approver"], []), HttpMethod.Post, stuck[2] + "/approve");
        vote.Json.GetProperty("status").GetString().ShouldBe("approved", vote.Text);
    }

    [MatrixTheory(CiCases = 1)]
    [Trait("Tier", "CI")]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Pending_request_follows_a_corrected_delegate_and_returns_with_the_user(string provider)
    {
        var site = await shared.OnAsync(provider);
        using var erin = await site.JoinAsync(Erin);
        using var finn = await site.JoinAsync(Finn);
        var now = TimeProvider.System.GetUtcNow();
        await SaveAsync("user:fin");
        var request = await site.AskAsync("user:" + Erin);
        (await WaitingOnAsync()).ShouldBe("user:fin");

        await SaveAsync("user:" + Finn);
        (await WaitingOnAsync()).ShouldBe("user:" + Finn);
        await SaveAsync(null);
        (await WaitingOnAsync()).ShouldBe("user:" + Erin);
        await SaveAsync("user:" + Finn);
        (await WaitingOnAsync()).ShouldBe("user:" + Finn);
        using var root = await site.JoinAsync(Unique.Email("root"), ["operator"]);
        (await LocalSite.SubmitAsync(root, "/people/deactivate", ("name", Finn))).Status.ShouldBe(303);
        await Eventually.Async(async () => await WaitingOnAsync() == "user:" + Erin);

        async Task SaveAsync(string? to)
        {
            var outOfOffice = to is null ? null : new { from = now.AddDays(-1), to = now.AddDays(9), @delegate = to };
            (await erin.CallAsync(HttpMethod.Put, "/api/preferences", new { outOfOffice })).Status.ShouldBe(200);
        }

        async Task<string?> WaitingOnAsync() =>
            (await ReadAsync(site, request)).GetProperty("progress").GetProperty("waitingOn").EnumerateArray().Single().GetString();
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Delegation_of_an_absent_member_ends_when_the_member_leaves_the_group()
    {
        var site = await shared.OnAsync("sqlite");
        using var root = await site.JoinAsync(Unique.Email("root"), ["operator"]);
        using var erin = await site.JoinAsync(Erin, ["approver"], [Dba]);
        using var finn = await site.JoinAsync(Finn);
        var request = await site.AskAsync("group:" + Dba);
        await LeaveAsync(site);
        await Eventually.Async(async () => await DelegationsAsync(site, request) == 1);

        (await LocalSite.SubmitAsync(root, "/groups/remove", ("group", Dba), ("name", Erin))).Status.ShouldBe(303);

        await Eventually.Async(async () => $"{(await ReadAsync(site, request)).GetProperty("progress")}".Contains(Finn) is false);
        (await finn.CallAsync(HttpMethod.Post, request + "/approve")).Status.ShouldBe(403);
    }

    [MatrixTheory(CiCases = 1)]
    [Trait("Tier", "CI")]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Deactivation_names_the_policies_that_it_breaks_and_cancels_own_requests(string provider)
    {
        await using var site = await LocalSite.StartAsync(provider);
        using var root = await site.JoinAsync(Unique.Email("root"), ["operator"]);
        using var erin = await site.JoinAsync(Erin, ["approver", "requester"], [Dba]);
        (await site.JoinAsync(Finn, ["approver"], [Dba])).Dispose();
        await site.CallAsync(Root, HttpMethod.Put, "/api/policies/only-erin", new { approvers = (string[])["user:" + Erin] });
        await site.CallAsync(Root, HttpMethod.Put, "/api/policies/any-dba", new { approvers = (string[])["group:" + Dba] });
        var body = new { title = "Access", policy = "any-dba" };
        var own = await site.CallAsync(Testing.Tokens.Create(Erin, ["requester"], []), HttpMethod.Post, "/api/approvals", body);

        var confirmation = (await root.GetAsync("/people/deactivate?name=" + Erin)).Text;
        (await LocalSite.SubmitAsync(root, "/people/deactivate", ("name", Erin))).Status.ShouldBe(303);

        confirmation.ShouldContain("only-erin");
        confirmation.ShouldNotContain("any-dba");
        (await root.GetAsync("/policies")).Text.Split("Too few approvers").Length.ShouldBe(2);
        var request = "/api/approvals/" + own.Json.GetProperty("id");
        await Eventually.Async(async () => (await ReadAsync(site, request)).GetProperty("status").GetString() == "cancelled");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Shortage_banner_and_replacement_are_worded_correctly()
    {
        var site = await shared.OnAsync("sqlite");
        using var root = await site.JoinAsync(Unique.Email("root"), ["operator"]);
        (await site.JoinAsync(Erin, ["approver"], [Dba])).Dispose();
        await LocalSite.SubmitAsync(root, "/groups", ("name", Dba));
        var (byGroup, byName) = (await site.AskAsync("group:" + Dba), await site.AskAsync("user:" + Erin));
        await LocalSite.SubmitAsync(root, "/people/deactivate", ("name", Erin));

        var body = new { from = "user:" + Erin, to = "user:" + Finn };
        (await site.CallAsync(Root, HttpMethod.Post, byName + "/replace", body)).Status.ShouldBe(200);

        (await root.GetAsync(byGroup["/api".Length..])).Text.ShouldContain("Each person votes once, and nobody can approve");
        var page = (await root.GetAsync(byName["/api".Length..])).Text;
        page.ShouldContain("replaced the approver");
        page.ShouldNotContain("delegated their vote");
    }

    [Theory]
    [Trait("Tier", "CI")]
    [InlineData("a@example.com, b@example.com")]
    [InlineData("a@example.com b@example.com")]
    [InlineData("Ann Lee <a@example.com>")]
    public async Task List_of_addresses_is_not_invited_as_one_person(string name)
    {
        var site = await shared.OnAsync("sqlite");

        var refused = await site.CallAsync(Root, HttpMethod.Post, "/api/invitations", new { name });

        refused.Status.ShouldBe(400);
    }

    private async Task LeaveAsync(LocalSite site)
    {
        var now = TimeProvider.System.GetUtcNow();
        var body = new { outOfOffice = new { from = now.AddDays(-1), to = now.AddDays(7), @delegate = "user:" + Finn } };
        var saved = await site.CallAsync(Testing.Tokens.Create(Erin, ["approver"], []), HttpMethod.Put, "/api/preferences", body);
        saved.Status.ShouldBe(200, saved.Text);
    }

    private static async Task<JsonElement> ReadAsync(LocalSite site, string path) =>
        (await site.CallAsync(Root, HttpMethod.Get, path)).Json;

    private static async Task<int> DelegationsAsync(LocalSite site, string request) =>
        (await ReadAsync(site, request)).GetProperty("delegations").GetArrayLength();
}
