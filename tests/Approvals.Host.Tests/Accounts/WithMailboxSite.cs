namespace Approvals.Host.Tests.Accounts;

/// <summary>Like <see cref="WithLocalSite"/>, for servers that send email. A test reads only the emails to its own people.</summary>
[CollectionDefinition(Name)]
public sealed class WithMailboxSite : ICollectionFixture<SharedMailboxSite>
{
    public const string Name = "With local accounts and a mailbox";
}
