using Approvals.Domain.Principals;

namespace Approvals.Api.Accounts;

/// <param name="Person">The account that was unlocked.</param>
public sealed record UnlockView(Principal Person);
