using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies;

/// <summary>The limits on redeeming an approval. Both policy versions apply, so a new version can restrict earlier approvals but cannot extend them.</summary>
/// <param name="Original">The version under which the approval was requested.</param>
public sealed record RedemptionTerms(NamedPolicy Original, NamedPolicy Newest)
{
    /// <summary>True if both versions list the audience.</summary>
    public bool Allows(string audience) => Original.Allows(audience) && Newest.Allows(audience);

    /// <summary>The causes that both versions allow; null if neither version restricts them.</summary>
    public IReadOnlyList<Cause>? AllowedCauses() => Original.Document.RedeemCauses is null && Newest.Document.RedeemCauses is null
        ? null
        : [.. EnumParser.ApprovingCauses.Where(cause => Original.AllowsCause(cause.Key) && Newest.AllowsCause(cause.Key)).Select(cause => cause.Value)];
}
