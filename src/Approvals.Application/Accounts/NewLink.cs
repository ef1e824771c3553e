using Approvals.Domain.Principals;

namespace Approvals.Application.Accounts;

/// <summary>An invitation or reset link to store.</summary>
/// <param name="Digest">The digest of the token.</param>
/// <param name="IsEmailed">See <see cref="Invitation.IsEmailed"/>.</param>
public sealed record NewLink(string Digest, Principal IssuedBy, TimeSpan Lifetime, bool IsEmailed);
