namespace Approvals.Samples.Tests.Conformance.Consumers;

/// <summary>For samples whose action is to print a line.</summary>
internal static class PrintedAction
{
    /// <summary>Creates the marker if the program printed <paramref name="action"/>.</summary>
    public static async Task<Ending> MarkAsync(Trial trial, Ending ending, string action)
    {
        if (ending.Says(action))
            await File.WriteAllTextAsync(trial.Marker, "", trial.Stopping);
        return ending;
    }
}
