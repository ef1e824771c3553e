using System.Globalization;
using Approvals.Http.Addresses;

namespace Approvals.Web.Accounts;

/// <summary>The hidden fields of a person's form. A refused form keeps them, together with what the operator typed.</summary>
/// <param name="Version">The version of the local account when the page was opened; 0 without an account.</param>
/// <param name="Logins">The stored logins when the page was opened.</param>
/// <param name="ReturnPath">The page to open after saving, or null to stay.</param>
public sealed record FormOrigin(int Version, string Logins, string? ReturnPath)
{
    public static FormOrigin Read(HttpContext context, IFormCollection fields) => new(
        int.TryParse(fields["version"], CultureInfo.InvariantCulture, out var version) ? version : 0,
        fields["shownLogins"].ToString(),
        ReturnPathOf(context, fields["returnUrl"]));

    /// <returns>Null unless the URL is a path on this server.</returns>
    public static string? ReturnPathOf(HttpContext context, string? url) => ReturnUrl.IsLocal(url) ? ReturnUrl.Of(context, url) : null;
}
