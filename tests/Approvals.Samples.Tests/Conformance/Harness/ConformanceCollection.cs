namespace Approvals.Samples.Tests.Conformance;

[CollectionDefinition(Name)]
public sealed class ConformanceCollection : ICollectionFixture<ConformanceServer>
{
    public const string Name = "conformance";
}
