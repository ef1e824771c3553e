namespace Approvals.Host.Tests.Accounts;

/// <summary>Like <see cref="WithLocalSite"/>, for a server at whose URL browsers accept passkeys.</summary>
[CollectionDefinition(Name)]
public sealed class WithPasskeySite : ICollectionFixture<SharedPasskeySite>
{
    public const string Name = "With local accounts and passkeys";
}
