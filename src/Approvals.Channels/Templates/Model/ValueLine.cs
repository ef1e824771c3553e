namespace Approvals.Channels.Templates.Model;

/// <summary>One context value, such as an entry of the template variable <c>approval.values</c>.</summary>
public sealed record ValueLine(string Name, string Value);
