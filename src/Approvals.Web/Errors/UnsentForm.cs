namespace Approvals.Web.Errors;

/// <summary>A form that was submitted after the session had expired, and that the user can submit again.</summary>
/// <param name="Path">From the service's own root.</param>
public sealed record UnsentForm(string Path, IReadOnlyList<(string Name, string? Value)> Fields);
