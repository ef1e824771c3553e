using System.Text;

namespace Approvals.Host.Configuration;

/// <summary>The section <c>Auth:Jwt</c>: an authority that publishes its keys, an HS256 key of our own, or both.</summary>
public sealed class JwtOptions
{
    /// <summary>The least length of an HS256 key. RFC 7518 requires the size of the hash, because HS256 is only as strong as its key.</summary>
    public const int MinKeyBytes = 32;

    public Uri? Authority { get; init; }

    public string? Audience { get; init; }

    /// <summary>Null: an authority's tokens must name the issuer that it publishes.</summary>
    public string? Issuer { get; init; }

    /// <summary>The configured text as UTF-8 bytes.</summary>
    public byte[]? SigningKey { get; init; }

    public string NameClaim { get; init; } = "sub";

    /// <summary>The setting <c>Auth:GroupClaim</c>.</summary>
    public string GroupClaim { get; init; } = "groups";

    /// <summary>The setting <c>Auth:RoleClaim</c>.</summary>
    public string RoleClaim { get; init; } = "roles";

    /// <summary>A warning for the log when tokens for any service are accepted, which only Development allows; otherwise null.</summary>
    public string? Notice => AcceptsAnyAudience
        ? "Auth:Jwt:Audience is not set, so the server accepts tokens that Auth:Jwt:Authority issued for any application. Set an audience before you go to production."
        : null;

    /// <summary>An authority signs tokens for many services. Without an audience, this service accepts all of them.</summary>
    private bool AcceptsAnyAudience => Authority is not null && Audience is null;

    /// <param name="auth">The section above, which has the names of the claims that sign-ins and tokens share.</param>
    public static JwtOptions Read(SectionReader section, SectionReader auth, bool development)
    {
        var key = section.Secret(nameof(SigningKey));
        var options = new JwtOptions
        {
            Authority = section.AuthorityUrl(nameof(Authority)),
            Audience = section.Text(nameof(Audience)),
            Issuer = section.Text(nameof(Issuer)),
            SigningKey = key is null ? null : Encoding.UTF8.GetBytes(key),
            NameClaim = section.Text(nameof(NameClaim)) ?? "sub",
            GroupClaim = auth.Text(nameof(GroupClaim)) ?? "groups",
            RoleClaim = auth.Text(nameof(RoleClaim)) ?? "roles",
        };
        if (options.SigningKey is { Length: < MinKeyBytes })
            section.AddError(nameof(SigningKey), $"must be at least {MinKeyBytes} bytes long");
        if (options.AcceptsAnyAudience && !development)
            section.AddError(nameof(Audience), "is missing. Set it so that the server rejects tokens that were issued for other applications");
        if (options.SigningKey is null && section.Text(nameof(Authority)) is null && (options.Audience ?? options.Issuer) is not null)
            section.AddError(nameof(Authority), "is missing. Set Authority or SigningKey so that the server can verify tokens, or remove Audience and Issuer");
        return options;
    }
}
