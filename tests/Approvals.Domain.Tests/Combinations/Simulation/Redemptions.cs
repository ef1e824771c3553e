using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Combinations.Simulation;

internal static class Redemptions
{
    public static ApprovalCommand.Redeem Of(Caller requester, string audience) =>
        new(requester, audience) { IsAudienceAllowed = true, TokenId = Guid.Empty, KeyId = "key", LifetimeMs = 300_000 };
}
