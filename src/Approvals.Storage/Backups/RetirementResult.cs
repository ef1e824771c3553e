namespace Approvals.Storage.Backups;

/// <summary>The result of an attempt to retire a database.</summary>
/// <param name="Failure">Why the mark could not be written completely; null if it was.</param>
public sealed record RetirementResult(string? Failure);
