namespace Approvals.Channels.Templates.Model;

/// <summary>The template variable <c>recipient</c>.</summary>
public sealed record RecipientModel(string Name, string Principal);
