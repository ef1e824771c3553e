namespace Approvals.Channels.Templates.Model;

/// <summary>One entry of the template variable <c>approval.changes</c>.</summary>
public sealed record ChangeModel(string? List, string? Commit, string Text);
