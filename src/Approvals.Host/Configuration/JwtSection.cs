using System.Text;
using Approvals.Http.Authentication.Tokens;

namespace Approvals.Host.Configuration;

/// <summary>Reads the section <c>Auth:Jwt</c>.</summary>
internal static class JwtSection
{
    /// <param name="auth">The section above, which has the names of the claims that sign-ins and tokens share.</param>
    public static JwtOptions Read(SectionReader section, SectionReader auth, bool development)
    {
        var key = section.Secret(nameof(JwtOptions.SigningKey));
        var options = new JwtOptions
        {
            Authority = section.AuthorityUrl(nameof(JwtOptions.Authority)),
            Audience = section.Text(nameof(JwtOptions.Audience)),
            Issuer = section.Text(nameof(JwtOptions.Issuer)),
            SigningKey = key is null ? null : Encoding.UTF8.GetBytes(key),
            NameClaim = section.Text(nameof(JwtOptions.NameClaim)) ?? "sub",
            GroupClaim = auth.Text(nameof(JwtOptions.GroupClaim)) ?? "groups",
            RoleClaim = auth.Text(nameof(JwtOptions.RoleClaim)) ?? "roles",
        };
        if (options.SigningKey is { Length: < JwtOptions.MinKeyBytes })
            section.AddError(nameof(JwtOptions.SigningKey), $"must be at least {JwtOptions.MinKeyBytes} bytes long");
        if (options.AcceptsAnyAudience && !development)
            section.AddError(nameof(JwtOptions.Audience), "is missing. Set it so that the server rejects tokens that were issued for other applications");
        if (options.SigningKey is null && section.Text(nameof(JwtOptions.Authority)) is null && (options.Audience ?? options.Issuer) is not null)
            section.AddError(nameof(JwtOptions.Authority), "is missing. Set Authority or SigningKey so that the server can verify tokens, or remove Audience and Issuer");
        return options;
    }
}
