namespace Approvals.Samples.Tests.Conformance;

/// <summary>Every consumer plays every scenario against one real server.</summary>
[Collection(ConformanceCollection.Name)]
[Trait("Tier", "CI")]
public sealed class ConformanceTests(ConformanceServer server)
{
    public static TheoryData<string> Consumers => ClassNames(consumer => !consumer.NeedsEngine);

    public static TheoryData<string> EngineConsumers => ClassNames(consumer => consumer.NeedsEngine);

    public static TheoryData<string> ResumingConsumers => ClassNames(consumer => consumer.Resumes);

    [Theory]
    [MemberData(nameof(Consumers))]
    public Task Consumer_acts_only_while_its_approval_holds(string consumer) => VerifyAsync(consumer);

    [Theory]
    [Trait("Tier", "Release")]
    [MemberData(nameof(EngineConsumers))]
    public Task Consumer_in_an_engine_acts_only_while_its_approval_holds(string consumer) => VerifyAsync(consumer);

    [Theory]
    [MemberData(nameof(ResumingConsumers))]
    public async Task Restart_before_the_approval_or_its_collection_acts_once_with_one_request(string className)
    {
        var consumer = Consumer.Discover().Single(candidate => candidate.GetType().Name == className);
        await consumer.StartAsync();
        await Task.WhenAll(
            ScenarioScript.RestartAsync(server, consumer, isApproved: false),
            ScenarioScript.RestartAsync(server, consumer, isApproved: true));
    }

    private static TheoryData<string> ClassNames(Func<Consumer, bool> predicate) =>
        [.. Consumer.Discover().Where(predicate).Select(consumer => consumer.GetType().Name)];

    private async Task VerifyAsync(string className)
    {
        var consumer = Consumer.Discover().Single(candidate => candidate.GetType().Name == className);
        var results = await ScenarioResult.OfAllAsync(server, consumer);
        await ResultTable.RecordAsync(consumer.Name, results);
        var failures = results.Where(result => result.Failure is not null).Select(result => $"{result.Scenario}: {result.Failure}");
        var report = string.Join("\n\n", failures);
        Assert.True(report.Length == 0, report);
    }
}
