namespace Approvals.Host.Tests.TwoPerson;

/// <summary>A class that reads notification emails, counts log entries or freezes all requests has its own server.</summary>
[CollectionDefinition(Name)]
public sealed class WithAdminSite : ICollectionFixture<AdminSite>
{
    public const string Name = "With two-person administration";
}
