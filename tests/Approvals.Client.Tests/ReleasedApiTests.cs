using System.Reflection;
using System.Runtime.Loader;
using Approvals.Client.Tests.Support;

namespace Approvals.Client.Tests;

/// <summary>Programs that use the previous release's client still compile and load, unless they use what it hid from editors.</summary>
[Trait("Tier", "CI")]
public sealed class ReleasedApiTests
{
    private static readonly Assembly Current = typeof(ApprovalsClient).Assembly;

    private readonly Assembly released = new AssemblyLoadContext("released").LoadFromAssemblyPath(
        Environment.GetEnvironmentVariable("APPROVALS_RELEASED_CLIENT")
        ?? throw new InvalidOperationException("This test needs the previous release's client. Run it with ./test Client."));

    [Fact]
    public void Every_public_member_remains()
    {
        var offers = PublicApi.OffersOf(released).ToList();

        released.GetName().Version.ShouldBeLessThan(Current.GetName().Version);
        offers.ShouldNotBeEmpty();
        offers.Except(PublicApi.OffersOf(Current), StringComparer.Ordinal).ShouldBeEmpty();
    }

    [Fact]
    public void No_type_gains_an_abstract_or_required_member()
    {
        var added = PublicApi.DemandsOf(Current).Except(PublicApi.DemandsOf(released));

        added.Where(demand => released.GetType(demand.Type) is not null).ShouldBeEmpty();
    }
}
