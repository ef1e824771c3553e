namespace Approvals.Samples.Tests.Conformance;

/// <param name="Failure">Why the consumer failed the scenario, or null if it passed.</param>
internal sealed record ScenarioResult(Scenario Scenario, string? Failure)
{
    /// <summary>Why the scenario was not played; null if it was.</summary>
    public string? Exemption { get; private init; }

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
        if (Exemptions.Of(consumer, scenario) is { } reason)
            return new ScenarioResult(scenario, null) { Exemption = reason };
        var failure = await Record.ExceptionAsync(() => consumer.VerifyAsync(server, scenario));
        return new ScenarioResult(scenario, failure?.Message);
    }
}
