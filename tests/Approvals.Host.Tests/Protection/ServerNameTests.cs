using Approvals.Domain.Principals;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.TwoPerson;

namespace Approvals.Host.Tests.Protection;

/// <summary>An API key is never taken for the server.</summary>
[Trait("Tier", "CI")]
public sealed class ServerNameTests
{
    private const string ConfiguredKey = "ak_0123456789abcdef0123456789abcdef01234567";

    [Fact]
    public async Task New_key_cannot_have_a_name_of_the_server_and_an_existing_one_is_logged_as_a_key()
    {
        await using var site = await LocalSite.StartAsync(
            "sqlite", ("Auth:ApiKeys:0:Name", "approvals-server"), ("Auth:ApiKeys:0:Key", ConfiguredKey),
            ("Auth:ApiKeys:0:Roles:0", "operator"));

        foreach (var name in (string[])["approvals-server", "Approvals-Server", "retention", "directory", "identity-provider"])
            (await site.CallAsync(LocalSite.Operator, HttpMethod.Post, "/api/keys", new { name })).Status.ShouldBe(400, name);
        (await site.CallAsync(ConfiguredKey, HttpMethod.Post, "/api/invitations", new { name = "ann" })).Status.ShouldBe(201);

        (await site.SqlAsync("SELECT actor FROM admin_log WHERE type = 'account.invited'")).ShouldBe("service:approvals-server (api key)");
        (await site.SqlAsync("SELECT issued_by FROM invitations WHERE person_id IS NOT NULL"))
            .ShouldBe("service:approvals-server (api key)");
    }

    [Fact]
    public async Task Older_link_that_such_a_key_may_have_issued_does_not_survive_two_person_administration()
    {
        await using var team = await LocalTeam.StartAsync("sqlite", "user:sam@example.com,user:sue@example.com");
        var site = team.Site;
        var request = AdminSite.RequestOf(await site.CallAsync(AdminSite.Olga, HttpMethod.Post, "/api/keys", new { name = "older" }));
        await site.CallAsync(AdminSite.Sam, HttpMethod.Post, request + "/approve");
        await site.CallAsync(AdminSite.Olga, HttpMethod.Post, request + "/apply");
        await site.SqlAsync("UPDATE api_keys SET name = 'approvals-server'");
        var link = await site.Invitations.IssueAsServerAsync(new(Principal.User("ann@example.com"), Roles.Approver, []), default);
        using var visitor = site.Host.Visitor();
        (await visitor.GetAsync(link!.Path)).Status.ShouldBe(200, "the server command remains the way out of a lockout");

        await site.SqlAsync("UPDATE invitations SET is_issuer_verified = false");

        (await visitor.GetAsync(link.Path)).Status.ShouldBe(404);
    }
}
