namespace Approvals.Samples.Tests.Conformance;

/// <summary>The reasons why a scenario cannot apply to a kind of consumer.</summary>
internal static class Exemptions
{
    public const string CallerActs = "The caller performs the action after the call has returned, so the consumer never sees it.";

    public const string RunsItsCopy = "The action gets the stored values that approvers saw.";

    public const string PlatformRunsCommit = "The platform runs the commit of its pipeline, which cannot change.";

    public static string? OfChange(Scenario scenario, string reason) => scenario == Scenario.ChangedAfterApproval ? reason : null;

    /// <returns>Null if the consumer must play the scenario.</returns>
    public static string? Of(Consumer consumer, Scenario scenario) => scenario switch
    {
        _ when RequestTerms.HasConcurrency(scenario) && !consumer.TakesConcurrency => "The consumer takes no concurrency value.",
        Scenario.UsedTwice or Scenario.UsedThenFrozen when consumer.Replays => "A named step replays its approval on purpose.",
        _ => consumer.WhyNot(scenario),
    };
}
