namespace Approvals.Domain.Starting;

/// <summary>A run's claim on an approval. The database rejects its commit if another run has the claim, or after a restore.</summary>
/// <param name="Run">Identifies the run.</param>
/// <param name="IsFirst">False if the run has started before.</param>
public sealed record RunStart(string Run, DateTimeOffset At, bool IsFirst);
