namespace Approvals.Domain.NamedPolicies;

/// <summary>What one change does to one policy.</summary>
/// <param name="Document">Null deletes the policy.</param>
/// <param name="Source">The file that the policy is applied from; null if there is none.</param>
public sealed record PolicyEdit(string Name, PolicyDocument? Document, string? Source = null);
