namespace Approvals.Channels.Templates.Model;

/// <summary>One entry of the template variable <c>approval.verified.claims</c>.</summary>
public sealed record ClaimLine(string Name, string Value, bool Labeled);
