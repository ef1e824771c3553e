namespace Approvals.Web.Errors;

/// <summary>The content of the page that a node shows while it prepares its database.</summary>
/// <param name="Progress">A sentence about the current step.</param>
/// <param name="Reloads">False for the response to a form.</param>
public sealed record StartingModel(string Progress, bool Reloads);
