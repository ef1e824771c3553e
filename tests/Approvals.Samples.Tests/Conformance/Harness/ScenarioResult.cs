namespace Approvals.Samples.Tests.Conformance;

/// <param name="Failure">Why the consumer failed the scenario, or null if it passed.</param>
internal sealed record ScenarioResult(Scenario Scenario, string? Failure)
{
    /// <summary>Plays all scenarios at the same time.</summary>
    public static async Task<ScenarioResult[]> OfAllAsync(ConformanceServer server, Consumer consumer)
    {
        try
        {
            await consumer.StartAsync();
            return await Task.WhenAll(Enum.GetValues<Scenario>().Select(scenario => OfAsync(server, consumer, scenario)));
        }
        finally
        {
            await consumer.StopAsync();
        }
    }

    public static async Task<ScenarioResult> OfAsync(ConformanceServer server, Consumer consumer, Scenario scenario)
    {
        var failure = await Record.ExceptionAsync(() => consumer.VerifyAsync(server, scenario));
        return new ScenarioResult(scenario, failure?.Message);
    }
}
