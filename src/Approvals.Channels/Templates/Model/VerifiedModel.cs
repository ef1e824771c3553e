namespace Approvals.Channels.Templates.Model;

/// <summary>The template variable <c>approval.verified</c>.</summary>
public sealed record VerifiedModel(
    string Heading, string? Platform, string Issuer, IReadOnlyList<ClaimLine> Claims, IReadOnlyList<IReadOnlyList<ClaimLine>> ClaimGroups,
    string? Omitted);
