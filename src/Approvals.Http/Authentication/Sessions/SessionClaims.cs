using System.Collections.Frozen;
using System.Globalization;
using System.Security.Claims;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Http.Authentication.Sessions;

/// <summary>Writes an identity into the claims of the cookie, and reads it from them.</summary>
public static class SessionClaims
{
    // Antiforgery tokens are bound to this claim and its issuer, so a change of groups does not make open forms invalid.
    public const string Self = "sub";
    private const string Group = "group";
    private const string Role = "role";
    private const string AsOf = "iat";
    private const string Issuer = "issuer";
    private const string Subject = "subject";
    private const string Address = "address";
    private const string DisplayName = "name";
    private const string PasswordId = "password_id";

    /// <summary>Its value says that the provider left the groups out.</summary>
    private const string Groups = "groups";

    public static ClaimsPrincipal Of(Identity identity) => new(new ClaimsIdentity(
        [
            new Claim(Self, identity.Self.Text),
            .. identity.Groups.Select(group => new Claim(Group, group.Text)),
            .. identity.Roles.ToString().Split(", ").Select(role => new Claim(Role, role)),
            .. identity.AsOf is { } at ? [new Claim(AsOf, at.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture))] : Array.Empty<Claim>(),
            .. identity.ShownGroups == ShownGroups.LeftOut ? [new Claim(Groups, nameof(ShownGroups.LeftOut))] : Array.Empty<Claim>(),
            .. TextOf(PasswordId, identity.PasswordId?.ToString()),
            .. identity.Shown is { Issuer: { } issuer, Subject: { } subject } shown
                ? [new Claim(Issuer, issuer), new Claim(Subject, subject), .. shown.Addresses.Select(address => new Claim(Address, address.Text)), .. TextOf(DisplayName, shown.DisplayName)]
                : Array.Empty<Claim>(),
        ],
        Session.Scheme));

    /// <summary>Returns null for claims that this version did not write.</summary>
    public static Identity? Read(ClaimsPrincipal principal)
    {
        if (!Principal.TryParse(principal.FindFirstValue(Self), out var self))
            return null;
        var groups = principal.FindAll(Group).Select(claim => Principal.TryParse(claim.Value, out var group) ? group : null).OfType<Principal>();
        var roles = principal.FindAll(Role).Aggregate(Roles.None, (sum, claim) => Enum.TryParse<Roles>(claim.Value, out var role) ? sum | role : sum);
        // The issue time has whole seconds, as in tokens, so that a token does not count as older than a sign-in in the same second.
        DateTimeOffset? asOf = long.TryParse(principal.FindFirstValue(AsOf), NumberStyles.None, CultureInfo.InvariantCulture, out var seconds) ? DateTimeOffset.FromUnixTimeSeconds(seconds) : null;
        return new Identity(self, groups.ToFrozenSet(), roles)
        {
            AsOf = asOf,
            PasswordId = Guid.TryParse(principal.FindFirstValue(PasswordId), out var password) ? password : null,
            Shown = ShownBy(principal, self, asOf),
            // A sign-in without groups shows that there are none, because some providers leave out an empty list.
            ShownGroups = principal.HasClaim(Groups, nameof(ShownGroups.LeftOut)) ? ShownGroups.LeftOut : ShownGroups.All,
        };
    }

    /// <summary>Returns null unless the session has the issuer and subject of an SSO sign-in.</summary>
    private static ShownPerson? ShownBy(ClaimsPrincipal principal, Principal self, DateTimeOffset? asOf) =>
        (principal.FindFirstValue(Issuer), principal.FindFirstValue(Subject)) is not ({ } issuer, { } subject) ? null : new ShownPerson
        {
            Issuer = issuer,
            Subject = subject,
            Name = self,
            Addresses = [.. principal.FindAll(Address).Select(claim => Principal.TryParse(claim.Value, out var address) ? address : null).OfType<Principal>()],
            DisplayName = principal.FindFirstValue(DisplayName),
            AsOf = asOf,
        };

    private static IEnumerable<Claim> TextOf(string claim, string? text) => text is null ? [] : [new Claim(claim, text)];
}
