namespace Approvals.Host.Tests.Review;

/// <summary>Each class has its own requester and approver, because a request page also shows the inbox of its reader.</summary>
[CollectionDefinition(Name)]
public sealed class WithContextSite : ICollectionFixture<ContextSite>
{
    public const string Name = "With large contexts";
}
