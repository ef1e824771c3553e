namespace Approvals.Api.Redeeming;

/// <summary>
/// Says who issues tokens and with which keys, as OpenID Connect Discovery 1.0 asks for it. Whoever trusts an issuer needs no more, and strict readers refuse a
/// document without one of these members.
/// </summary>
internal sealed record DiscoveryDocument
{
    public required string Issuer { get; init; }

    /// <summary>Nobody signs in here, so this is the page that says how a program gets a token.</summary>
    public required string AuthorizationEndpoint { get; init; }

    public required string JwksUri { get; init; }

    public required IReadOnlyList<string> ResponseTypesSupported { get; init; }

    public required IReadOnlyList<string> SubjectTypesSupported { get; init; }

    public required IReadOnlyList<string> IdTokenSigningAlgValuesSupported { get; init; }

    public required IReadOnlyList<string> ClaimsSupported { get; init; }

    public static DiscoveryDocument Of(string issuer) => new()
    {
        Issuer = issuer,
        AuthorizationEndpoint = issuer + "/docs/guide/redeem",
        JwksUri = issuer + RedeemEndpoints.KeySet,
        ResponseTypesSupported = ["id_token"],
        SubjectTypesSupported = ["public"],
        IdTokenSigningAlgValuesSupported = ["RS256"],
        ClaimsSupported =
        [
            "iss", "sub", "aud", "iat", "nbf", "exp", "jti", "cause", "approval_id", "policy_version", "workflow", "job", "requester", "initiator", "approved_by",
            "context_hash", "inputs",
        ],
    };
}
