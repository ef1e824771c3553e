namespace Approvals.Domain.NamedPolicies;

/// <summary>A <see cref="PolicyWarning"/> as the API returns it.</summary>
/// <param name="Message">What will happen, and how to fix it.</param>
public sealed record PolicyWarningView(string Code, string Path, string Message);
