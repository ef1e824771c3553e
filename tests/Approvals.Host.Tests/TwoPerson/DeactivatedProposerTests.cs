using Approvals.Application.Stranding;
using Approvals.Host.Tests.Accounts;
using static Approvals.Host.Tests.TwoPerson.AdminSite;

namespace Approvals.Host.Tests.TwoPerson;

/// <summary>The server cancels a deactivated user's requests within a second. Here it does not, so that a vote comes first.</summary>
[Trait("Tier", "CI")]
public sealed class DeactivatedProposerTests : IAsyncLifetime
{
    private readonly AdminSite admin = new()
    {
        ChangeServices = services => services.Remove(services.Single(service => service.ImplementationType == typeof(DepartureReconciler))),
    };

    public Task InitializeAsync() => admin.InitializeAsync();

    public Task DisposeAsync() => admin.DisposeAsync();

    [Fact]
    public async Task Change_of_a_proposer_who_was_deactivated_is_not_applied()
    {
        using var kim = await admin.JoinAsync("kim@example.com");
        using var lee = await admin.JoinAsync("lee@example.com");
        var page = await ProposeAsync(kim, "/groups", ("name", "orphan"));
        (await LocalSite.SubmitAsync(lee, "/people/deactivate", ("name", "kim@example.com"))).Status.ShouldBeLessThan(400);

        await admin.ApproveAsync("/api" + page);

        await ShowsAsync(lee, page, "could not confirm that the proposer still has the operator role");
        (await admin.ReadAsync("/api/groups")).ToString().ShouldNotContain("orphan");
    }
}
