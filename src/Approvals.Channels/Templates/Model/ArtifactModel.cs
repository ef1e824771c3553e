namespace Approvals.Channels.Templates.Model;

/// <summary>One entry of the template variable <c>approval.artifacts</c>.</summary>
public sealed record ArtifactModel(
    string Label, string? Summary, string? Notes, string? Coverage, IReadOnlyList<string> Warnings, string? Text);
