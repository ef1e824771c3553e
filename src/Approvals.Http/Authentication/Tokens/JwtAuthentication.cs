using Microsoft.AspNetCore.Authentication.JwtBearer;
using Microsoft.Extensions.Options;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Approvals.Http.Authentication.Tokens;

/// <summary>JWTs are validated by the framework's JwtBearer handler. This says which ones are valid.</summary>
public sealed class JwtAuthentication(AuthOptions auth, JwtEvents events, TimeProvider time, AuthorityKeys? authority = null) : IConfigureNamedOptions<JwtBearerOptions>
{
    public const string Scheme = JwtBearerDefaults.AuthenticationScheme;

    public static readonly TimeSpan ClockSkew = TimeSpan.FromSeconds(30);

    private static readonly string[] AsymmetricAlgorithms =
    [
        SecurityAlgorithms.RsaSha256, SecurityAlgorithms.RsaSha384, SecurityAlgorithms.RsaSha512,
        SecurityAlgorithms.RsaSsaPssSha256, SecurityAlgorithms.RsaSsaPssSha384, SecurityAlgorithms.RsaSsaPssSha512,
        SecurityAlgorithms.EcdsaSha256, SecurityAlgorithms.EcdsaSha384, SecurityAlgorithms.EcdsaSha512,
    ];

    private readonly SecurityKey[] secret = auth.Jwt.SigningKey is { } key ? [new SymmetricSecurityKey(key)] : [];

    public void Configure(string? name, JwtBearerOptions options) => Configure(options);

    public void Configure(JwtBearerOptions options)
    {
        options.MapInboundClaims = false;
        options.Events = events;
        options.TokenValidationParameters = new()
        {
            ValidAlgorithms = [SecurityAlgorithms.HmacSha256, .. AsymmetricAlgorithms],
            // The algorithm decides which kind of key is used, so that a public key can never be used as an HMAC secret.
            IssuerSigningKeyResolver = (_, token, _, _) => IsSymmetric(token) ? secret : KeysOf(((JsonWebToken)token).Kid),
            IssuerValidator = (issuer, token, _) => IsExpected(issuer, token) ? issuer : throw new SecurityTokenInvalidIssuerException("The token issuer does not match the expected issuer."),
            ValidateAudience = auth.Jwt.Audience is not null,
            ValidAudience = auth.Jwt.Audience,
            LifetimeValidator = IsAlive,
        };
    }

    internal static bool IsSymmetric(SecurityToken token) => ((JsonWebToken)token).Alg == SecurityAlgorithms.HmacSha256;

    /// <summary>Whether an authority may have signed the token. Others are refused without asking it for its keys.</summary>
    internal static bool IsAsymmetric(JsonWebToken token) => AsymmetricAlgorithms.Contains(token.Alg, StringComparer.Ordinal);

    /// <summary>The key that the token names, so that a forged token costs one check. All keys for a token that names none.</summary>
    private IEnumerable<SecurityKey> KeysOf(string? keyId)
    {
        var keys = authority?.Published?.SigningKeys ?? [];
        return string.IsNullOrEmpty(keyId) ? keys : keys.Where(key => string.IsNullOrEmpty(key.KeyId) || key.KeyId == keyId);
    }

    /// <summary>Without <c>Auth:Jwt:Issuer</c> an authority's tokens must name the issuer that it publishes, and our own key may sign for any issuer.</summary>
    private bool IsExpected(string issuer, SecurityToken token) =>
        (auth.Jwt.Issuer ?? (IsSymmetric(token) ? issuer : authority?.Published?.Issuer)) == issuer;

    /// <summary>Replaces the library's own check, which reads the machine's clock. This one uses the clock that tests can set.</summary>
    private bool IsAlive(DateTime? notBefore, DateTime? expires, SecurityToken token, TokenValidationParameters parameters)
    {
        var now = time.GetUtcNow().UtcDateTime;
        // The clock is moved and not the end, because nothing can be added to the last day of the calendar, which some issuers write for "never".
        return expires is { } end && now - ClockSkew < end && (notBefore is not { } start || now >= start - ClockSkew);
    }
}
