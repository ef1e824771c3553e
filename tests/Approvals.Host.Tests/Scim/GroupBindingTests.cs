using Approvals.Application.People;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Scim;

/// <summary>A policy binds the members of a group, whether the token or the directory reports the membership. Each test has its own user and group.</summary>
[Trait("Tier", "CI")]
public sealed class GroupBindingTests(GroupBindingTests.Node node) : IClassFixture<GroupBindingTests.Node>
{
    private static readonly User Root = User.Of("root@example.com", ["operator"]);

    private readonly Service service = node.Service;
    private readonly ScimClient directory = new(node.Service.Client);

    [Fact]
    public async Task User_stays_bound_when_the_directory_creates_the_user_without_the_group()
    {
        await BindAsync("builders");
        var kim = User.Of("kim@example.com", ["requester", "approver"], "builders");
        await ShouldBeBoundAsync(kim, "builders");

        await directory.CreateUserAsync(kim.Name);

        await ShouldBeBoundAsync(kim, "builders");
        (await service.GetAsync(kim, "/api/policies/builders")).Expect(200);
    }

    [Fact]
    public async Task User_stays_bound_when_the_directory_renames_the_group()
    {
        await BindAsync("testers");
        var lee = User.Of("lee@example.com", ["requester", "approver"], "testers");
        var group = await directory.CreateGroupAsync("testers");
        await directory.AddAsync(group, await directory.CreateUserAsync(lee.Name));
        await ShouldBeBoundAsync(lee, "testers");

        (await directory.PatchAsync("/Groups/" + group, """{"op":"replace","path":"displayName","value":"quality"}""")).Expect(204);

        await ShouldBeBoundAsync(lee, "testers");
    }

    [Fact]
    public async Task User_is_bound_by_a_group_that_only_the_directory_reports()
    {
        await BindAsync("packagers");
        var max = User.Of("max@example.com", ["requester", "approver"], "staff");
        await directory.AddAsync(await directory.CreateGroupAsync("packagers"), await directory.CreateUserAsync(max.Name));

        await ShouldBeBoundAsync(max, "packagers");
    }

    [Fact]
    public async Task Token_without_a_groups_claim_is_bound_by_the_groups_of_an_earlier_token()
    {
        await BindAsync("shippers");
        var noa = User.Of("noa@example.com", ["requester", "approver"], "shippers");
        await directory.CreateUserAsync(noa.Name);
        (await service.GetAsync(noa, "/api/policies")).Expect(200);
        var known = service.Services.GetRequiredService<IKnownPeopleStore>();
        await Eventually.Async(async () => await known.FindAsync(Principal.User(noa.Name), default) is not null, because: "the first token was not recorded");

        var token = Tokens.Of(new { sub = noa.Name, roles = new[] { "requester", "approver" }, exp = TimeProvider.System.GetUtcNow().AddHours(1).ToUnixTimeSeconds() });

        await ShouldBeBoundAsync(noa with { Token = token }, "shippers");
    }

    [Fact]
    public async Task Group_that_only_the_token_reports_does_not_permit_voting()
    {
        await BindAsync("reviewers");
        var pat = User.Approver("pat@example.com", "reviewers");
        await directory.CreateUserAsync(pat.Name);
        var approval = await service.CreateAsync(User.Of("ci@example.com", ["requester"]), new { title = "Deploy", approvers = new[] { "group:reviewers" } });

        (await approval.Approve(pat)).ExpectProblem(404, "not-found");
    }

    private async Task BindAsync(string group) => (await service.SendAsync(
        Root, HttpMethod.Put, "/api/policies/" + group, new { requesters = new[] { "group:" + group }, approvers = new[] { "group:security" } })).Expect(201);

    private async Task ShouldBeBoundAsync(User user, string policy)
    {
        var ownRules = new { title = "Deploy", approvers = new[] { "user:" + user.Name }, allowSelfApproval = true };
        (await service.PostAsync(user, "/api/approvals", ownRules)).ExpectProblem(403, "policy-violation");
        var created = (await service.PostAsync(user, "/api/approvals", new { title = "Deploy" })).Expect(201);
        created.Json.GetProperty("policy").GetProperty("name").GetString().ShouldBe(policy);
    }

    public sealed class Node : IAsyncLifetime
    {
        public Service Service { get; } = new("sqlite", null, ("Auth:Scim:Token", ScimClient.Token));

        public Task InitializeAsync() => Task.CompletedTask;

        public async Task DisposeAsync() => await Service.DisposeAsync();
    }
}
