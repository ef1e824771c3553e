namespace Approvals.Host.Tests.Support.Browsers;

/// <summary>
/// Shares the service among classes, because a start costs more than most tests. They run one after the other. A test that counts something has people of
/// its own, and every request names its approvers, so that it appears in no other list.
/// </summary>
[CollectionDefinition(Name)]
public sealed class WithBrowserTestHost : ICollectionFixture<SharedBrowserTestHost>
{
    public const string Name = "With a service for browsers";
}
