namespace Approvals.Client.Contracts;

/// <summary>The command of one job in an <see cref="Execution"/>.</summary>
/// <param name="JobId">The job.</param>
/// <param name="Command">The command with its scripts; null if it is too long to send.</param>
public sealed record JobCommand(string JobId, string? Command);
