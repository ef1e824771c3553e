using Xunit.Abstractions;

[assembly: TestCollectionOrderer("Approvals.Host.Tests.Support.SharedCollectionsFirst", "Approvals.Host.Tests")]

namespace Approvals.Host.Tests.Support;

/// <summary>The classes that share a server run one after another. They start first, so that they do not end the run on one CPU.</summary>
public sealed class SharedCollectionsFirst : ITestCollectionOrderer
{
    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.OrderBy(collection => collection.CollectionDefinition is null);
}
