using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Common.Text;
using Approvals.Domain.Context;
using Approvals.Domain.Principals;

namespace Approvals.Facts.Verification;

/// <summary>What the token of a workload proves about a request. Every page and message displays these facts from this class.</summary>
public sealed class VerifiedFacts
{
    /// <summary>Enough for almost any Git ref.</summary>
    private const int LongestText = 256;

    private const int MostInPlainList = 8;

    private VerifiedFacts(Workload workload, JsonElement claims)
    {
        var all = ContextFacts.Of(workload.Claims).All;
        var platform = Platform.Of(claims);
        PlatformName = platform?.Name;
        Issuer = HostOf(workload.Issuer);
        Facts = all;
        KeyFacts = platform is null
            ? [.. all.Where(fact => fact.Pointer != "/iss").OrderBy(fact => fact.Pointer != "/sub").Take(MostInPlainList)]
            : [.. platform.KeyClaims.Select(key => Find(all, key.Label, key.Pointers)).OfType<Fact>()];
    }

    /// <summary>Null if the claims are not those of a known platform.</summary>
    public string? PlatformName { get; }

    /// <summary>The issuer's host. Any issuer can send the claims of a known platform, so every place shows the host too.</summary>
    public string Issuer { get; }

    public string Heading => $"Verified by {PlatformName ?? Issuer}";

    /// <summary>The claims that every place shows, with long values shortened.</summary>
    public IReadOnlyList<VerifiedClaim> KeyClaims => KeyClaimsWithin(LongestText);

    /// <summary>All claims in full, under their own names.</summary>
    public IReadOnlyList<VerifiedClaim> AllClaims => [.. Facts.Select(fact => VerifiedClaim.Of(fact.Name, fact.Value))];

    /// <summary>Says how many claims <see cref="KeyClaims"/> leaves out; null if it has all of them.</summary>
    public string? Omission => Facts.Count > KeyFacts.Count ? Quantity.Of(Facts.Count - KeyFacts.Count, "more claim") : null;

    internal IReadOnlyList<Fact> Facts { get; }

    /// <summary>The facts behind <see cref="KeyClaims"/>. Those of a known platform have its labels as their names.</summary>
    internal IReadOnlyList<Fact> KeyFacts { get; }

    /// <returns>Null if the request has no workload, or if its claims were erased.</returns>
    public static VerifiedFacts? Of(Workload? workload) =>
        workload?.Claims.Parse() is { } claims && claims.Members().Any() ? new VerifiedFacts(workload, claims) : null;

    /// <summary>The key claims for a message that has too little space for <see cref="KeyClaims"/>.</summary>
    public IReadOnlyList<VerifiedClaim> KeyClaimsWithin(int longestText) =>
        [.. KeyFacts.Select(fact => KeyClaimOf(fact).Shortened(longestText))];

    private static VerifiedClaim KeyClaimOf(Fact fact)
    {
        var claim = VerifiedClaim.Of(fact.Name, fact.Value);
        return fact.Name == "Commit" ? claim with { Text = ValueText.VerifiedCommit(claim.Text) } : claim;
    }

    private static Fact? Find(IReadOnlyList<Fact> all, string label, string[] pointers) => pointers
        .SelectMany(pointer => all.Where(fact => fact.Pointer == pointer && fact.Value.HasValue() && fact.Value.AsString() is not ""))
        .Select(fact => fact with { Name = label })
        .FirstOrDefault();

    /// <summary>The issuer of a cluster need not be a URL.</summary>
    private static string HostOf(string issuer)
    {
        if (!Uri.TryCreate(issuer, UriKind.Absolute, out var url) || url.Scheme is not ("http" or "https"))
            return issuer;
        return url.HostNameType == UriHostNameType.Dns && url.IsDefaultPort ? url.IdnHost : url.Authority;
    }
}
