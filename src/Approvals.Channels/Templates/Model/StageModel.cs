namespace Approvals.Channels.Templates.Model;

/// <summary>The template variable <c>approval.stage</c>.</summary>
public sealed record StageModel(string Name, int Number, int Of);
