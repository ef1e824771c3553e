namespace Approvals.Http.Authentication.SignIn;

/// <summary>The section <c>Auth:Oidc</c>: sign-in of browsers.</summary>
public sealed class OidcOptions
{
    public required Uri Authority { get; init; }

    public required string ClientId { get; init; }

    public string? ClientSecret { get; init; }

    /// <summary>With <c>offline_access</c> sessions last 8 h and are rechecked; without it they last 1 h.</summary>
    public IReadOnlyList<string> Scopes { get; init; } = ["openid", "profile", "email"];
}
