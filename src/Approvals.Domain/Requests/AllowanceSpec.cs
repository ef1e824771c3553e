namespace Approvals.Domain.Requests;

/// <summary>An <see cref="AllowanceOffer"/> as it was sent.</summary>
public sealed record AllowanceSpec(IReadOnlyList<string?>? SameAs, int? Uses, long? ForMs);
