using Approvals.Samples.Tests.Support;

namespace Approvals.Samples.Tests.Conformance.Consumers;

/// <summary>Runs the manual's HTTP example with approvers in place of its policy. scripts/examples runs it with the policy.</summary>
internal sealed class HttpExampleConsumer : Consumer
{
    /// <summary>The line that the example prints instead of acting.</summary>
    public const string Action = "Deploying";

    public const string Refusal = "Not started";

    /// <summary>How the example reports a final refusal by the server.</summary>
    private static readonly string[] Causes = ["(409): ", "(410): "];

    public static string Example =>
        File.ReadAllText(Path.Combine(LiveService.Root, "docs/integrate/http.md")).Split("```bash\n")[1].Split("```")[0]
            .Replace(
                "\"policy\": \"production-deploy\", \"initiator\": \"user:bob@example.com\"",
                "\"approvers\": [\"group:security\"]",
                StringComparison.Ordinal);

    public override string Name => "HTTP example";

    public override bool WaitsOutOutages => true;

    public override string? WhyNot(Scenario scenario) => Exemptions.OfChange(scenario, Exemptions.CallerActs);

    public override async Task<Ending> RunAsync(Trial trial)
    {
        // A terminal or runner signals the whole process group, including curl. So does timeout, which has no time limit here.
        var ending = await trial.RunAsync("timeout", ["0", "bash", "-c", Example]);
        return await PrintedAction.MarkAsync(trial, ending, Action);
    }

    public override bool IsRefusal(Ending ending) => ending.ExitCode == 1 && ending.Says(Refusal) && Causes.Any(ending.Says);
}
