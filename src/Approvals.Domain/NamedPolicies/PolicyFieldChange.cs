namespace Approvals.Domain.NamedPolicies;

/// <summary>One top-level field that differs between two versions of a policy.</summary>
/// <param name="Before">The field's JSON, or null if the field was not set.</param>
/// <param name="After">The field's JSON, or null if the field is not set.</param>
public sealed record PolicyFieldChange(string Field, string? Before, string? After);
