namespace Approvals.Ui.Tests.Support;

/// <summary>A separate site for the demo, which fills only an empty database. It does not run while other tests measure latency.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class EmptySiteCollection : ICollectionFixture<BrowserTestSite>
{
    public const string Name = "empty site";
}
