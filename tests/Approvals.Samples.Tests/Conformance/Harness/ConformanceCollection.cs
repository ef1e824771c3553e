namespace Approvals.Samples.Tests.Conformance;

/// <summary>It runs after the other tests, because its many concurrent programs would leave them no CPU time.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
public sealed class ConformanceCollection : ICollectionFixture<ConformanceServer>
{
    public const string Name = "conformance";
}
