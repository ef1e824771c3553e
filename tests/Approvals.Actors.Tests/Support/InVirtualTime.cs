namespace Approvals.Actors.Tests.Support;

/// <summary>These tests run one at a time, after all others, because <see cref="TestDispatcher"/> drains the thread pool of the whole process.</summary>
[CollectionDefinition(Name, DisableParallelization = true)]
[ContinueOnThreadPool]
public sealed class InVirtualTime : ICollectionFixture<TestDispatcher>
{
    public const string Name = "virtual time";
}
