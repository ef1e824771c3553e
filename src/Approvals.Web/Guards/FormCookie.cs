using Approvals.Http.Addresses;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.Extensions.Options;

namespace Approvals.Web.Guards;

/// <summary>Explains why a form's antiforgery token was refused, if the cookie that belongs to the token is missing.</summary>
internal static class FormCookie
{
    /// <summary>The message for a form that is shown again with a new token.</summary>
    public static string DescribeRefusal(HttpContext context) => DescribeIfMissing(context) ?? "The form has expired. Please try again.";

    /// <summary>Returns null if the browser sent the cookie.</summary>
    /// <remarks><c>PublicUrl</c> sets the cookie's path and Secure flag, so browsers drop the cookie at any other URL.</remarks>
    public static string? DescribeIfMissing(HttpContext context)
    {
        var name = context.RequestServices.GetRequiredService<IOptions<AntiforgeryOptions>>().Value.Cookie.Name!;
        if (context.Request.Cookies.ContainsKey(name))
            return null;
        var publicUrl = context.Links().Server;
        var cause = publicUrl == "/"
            ? "The likely cause is that the server's PublicUrl setting is missing. Set it to the URL in your browser."
            : $"The likely cause is that the server's PublicUrl setting, {publicUrl}, differs from the URL in your browser. "
                + "Open that URL, or correct the setting.";
        return $"Your browser didn't send this form's cookie. {cause} Otherwise, allow cookies for this site and reload the page.";
    }
}
