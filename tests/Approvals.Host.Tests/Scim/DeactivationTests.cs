using Approvals.Application.Access;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Scim;

/// <summary>A deactivated user stays deactivated, and nobody votes on their behalf.</summary>
[Trait("Tier", "CI")]
public sealed class DeactivationTests
{
    private const string Name = "ann@example.com";

    private static readonly User Ci = User.Of("ci@example.com", ["requester"]);

    [Fact]
    public async Task Only_an_explicit_value_reactivates_a_user()
    {
        await using var service = new Service(DatabaseOptions.Sqlite, null, ("Auth:Scim:Token", ScimClient.Token));
        var directory = new ScimClient(service.Client);
        var id = await directory.CreateUserAsync(Name);
        var path = "/Users/" + id;
        // Issued after the sign-out that the deactivation causes, so that only the deactivation can refuse it.
        var ann = User.Issued(TimeProvider.System.GetUtcNow().AddSeconds(20), Name, ["approver"]);
        await directory.SetActiveAsync(id, isActive: false);

        await StaysDeactivatedAsync(await directory.PutAsync(path, $$"""{"userName":"{{Name}}","displayName":"Ann"}"""));
        await StaysDeactivatedAsync(await directory.PutAsync(path, $$"""{"userName":"{{Name}}","active":null}"""));
        await StaysDeactivatedAsync(await directory.PatchAsync(path, """{"op":"remove","path":"active"}"""));

        (await directory.PutAsync(path, $$"""{"userName":"{{Name}}","active":true}""")).Expect(200).Json.GetProperty("active").GetBoolean().ShouldBeTrue();
        (await directory.PutAsync(path, $$"""{"userName":"{{Name}}"}""")).Expect(200).Json.GetProperty("active").GetBoolean().ShouldBeTrue();

        async Task StaysDeactivatedAsync(Reply reply)
        {
            reply.Expect(200).Json.GetProperty("active").GetBoolean().ShouldBeFalse();
            (await service.GetAsync(ann, "/api/approvals/pending")).Expect(401);
        }
    }

    [MatrixTheory]
    [InlineData(DatabaseOptions.Sqlite, "false")]
    [InlineData(DatabaseOptions.Sqlite, "true")]
    [InlineData(DatabaseOptions.Postgres, "true")]
    public async Task Out_of_office_rule_of_a_deactivated_user_delegates_nothing(string provider, string membersAreApprovers)
    {
        await using var service = new Service(
            provider, provider == DatabaseOptions.Postgres ? await PreparedDatabase.OnPostgresAsync() : null,
            ("Auth:Scim:Token", ScimClient.Token), ("Channels:Slack:MembersAreApprovers", membersAreApprovers));
        var directory = new ScimClient(service.Client);
        var id = await directory.CreateUserAsync(Name);
        var now = TimeProvider.System.GetUtcNow();
        var outOfOffice = new { from = now.AddDays(-1), to = now.AddDays(1), @delegate = "user:bob@example.com" };
        (await service.SendAsync(User.Approver(Name), HttpMethod.Put, "/api/preferences", new { outOfOffice })).Expect(200);
        (await DelegationsAsync()).ShouldBe(1);

        await directory.SetActiveAsync(id, isActive: false);

        service.Services.GetRequiredService<AccessCache>().GetOutOfOffice().DelegateOf(Principal.User(Name), now).ShouldBeNull();
        (await service.Services.GetRequiredService<IAccessStore>().OutOfOfficeUsersAsync(approversOnly: false)).ShouldBeEmpty();
        (await DelegationsAsync()).ShouldBe(0);

        // The dispatcher delegates before it creates the deliveries, so the count is final once a delivery exists.
        async Task<int> DelegationsAsync()
        {
            var approval = await service.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:" + Name, "user:cleo@example.com" }, notifyChannels = new[] { "in-app" } });
            await Eventually.Async(async () => (await approval.Get(Ci, "/notifications")).Expect(200).Json.GetProperty("items").GetArrayLength() > 0);
            return (await approval.Get(Ci)).Expect(200).Json.GetProperty("delegations").GetArrayLength();
        }
    }
}
