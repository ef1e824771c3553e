using Approvals.Common.Text;
using Approvals.Http.Authentication.Tokens;
using Microsoft.Extensions.Caching.Memory;

namespace Approvals.Http.Authentication;

/// <summary>
/// Tells the operator what sign-ins and tokens lack, with the names of the claims that came and never their values. Each is logged once a day, because one
/// setting makes the same happen to everybody.
/// </summary>
public sealed class ClaimLog(AuthOptions auth, IMemoryCache logged, ILogger<ClaimLog> log)
{
    private const int MostNamed = 50;
    private const int LongestName = 100;

    private static readonly MemoryCacheEntryOptions ForADay = new() { AbsoluteExpirationRelativeToNow = TimeSpan.FromDays(1), Size = 1 };

    /// <param name="claims">The names of the claims that came.</param>
    public void NoRole(IEnumerable<string> claims) => Log(
        claims, $"A user signed in without a role: the {auth.Jwt.RoleClaim} claim contains none, and Auth:Roles does not assign one to the user or their groups",
        $"Set Auth:Roles, or configure the identity provider to send requester, approver, auditor, or operator in the {auth.Jwt.RoleClaim} claim");

    /// <param name="claims">The names of the claims that came.</param>
    public void NoName(NameFault fault, IEnumerable<string> claims) => Log(claims, $"A user could not sign in: {TextOf(fault)}", RemedyOf(fault));

    public void GroupsLeftOut() => Log(
        null, "The identity provider omits the groups of users who belong to too many groups. These users will miss requests assigned to their groups unless a token listed the group within Auth:MembershipTrust",
        "In Microsoft Entra, open Token configuration and select 'Groups assigned to the application' for the groups claim. Then assign the approver groups to "
        + "the application and have users sign in again. Alternatively, provision groups with SCIM (Auth:Scim:Token). See /docs/guide/sso");

    /// <summary>What is wrong with the name, for operators.</summary>
    public string TextOf(NameFault fault) => fault switch
    {
        NameFault.Missing => $"the token is missing the '{auth.Jwt.NameClaim}' claim, which this server uses to identify users (Auth:Jwt:NameClaim)",
        NameFault.Unverified => $"the identity provider has not verified the email address in the {auth.Jwt.NameClaim} claim (see email_verified)",
        _ => $"the {auth.Jwt.NameClaim} claim does not contain a valid user name",
    };

    /// <summary>What an operator can do about it.</summary>
    public string RemedyOf(NameFault fault) => fault switch
    {
        NameFault.Unverified => "Ask the user to verify their email address with the identity provider",
        NameFault.Missing => "If only this account is affected, add the value at the identity provider. If all accounts are affected, request the claim in "
            + "Auth:Oidc:Scopes, or set Auth:Jwt:NameClaim to a claim that the provider sends. Requests must then identify users by that claim",
        _ => "Rename the account at the identity provider, or set Auth:Jwt:NameClaim to a different claim. Requests must then identify users by that claim",
    };

    private void Log(IEnumerable<string>? claims, string problem, string remedy)
    {
        var names = claims is null ? "" : ". Claims received: " + string.Join(", ", claims.Order(StringComparer.Ordinal).Take(MostNamed).Select(Shown));
        if (logged.TryGetValue((nameof(ClaimLog), problem, names), out _))
            return;
        logged.Set((nameof(ClaimLog), problem, names), value: true, ForADay);
        log.LogWarning("{Problem:l}. {Remedy:l}{Claims:l}", problem, remedy, names);
    }

    private static string Shown(string name) => HiddenCharacters.MarkLine(name.Length > LongestName ? name[..LongestName] + "…" : name);
}
