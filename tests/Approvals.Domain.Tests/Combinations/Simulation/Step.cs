namespace Approvals.Domain.Tests.Combinations.Simulation;

/// <summary>One step of a history. It contains no randomness, so it can run again after other steps were removed.</summary>
/// <param name="Run">Runs the step, and returns the reason if the step was refused.</param>
internal sealed record Step(string Text, Func<World, string?> Run)
{
    /// <summary>True if the step can change who may vote without adding an event to any request.</summary>
    public bool AffectsAllRequests { get; init; }
}
