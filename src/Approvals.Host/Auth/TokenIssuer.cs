using Approvals.Http.Authentication.Tokens;
using Microsoft.IdentityModel.JsonWebTokens;
using Microsoft.IdentityModel.Tokens;

namespace Approvals.Host.Auth;

/// <summary>Creates tokens that this service accepts, for operators who have its signing key.</summary>
public static class TokenIssuer
{
    public static string Make(JwtOptions jwt, string name, string[] roles, string[] groups, TimeSpan lifetime, TimeProvider time)
    {
        var now = time.GetUtcNow().UtcDateTime;
        return new JsonWebTokenHandler().CreateToken(new SecurityTokenDescriptor
        {
            Issuer = jwt.Issuer,
            Audience = jwt.Audience,
            IssuedAt = now,
            NotBefore = now,
            Expires = now + lifetime,
            Claims = new Dictionary<string, object>(StringComparer.Ordinal) { [jwt.NameClaim] = name, [jwt.RoleClaim] = roles, [jwt.GroupClaim] = groups },
            SigningCredentials = new SigningCredentials(new SymmetricSecurityKey(jwt.SigningKey), SecurityAlgorithms.HmacSha256),
        });
    }
}
