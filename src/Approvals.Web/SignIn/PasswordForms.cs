using System.Globalization;
using Approvals.Http.Authentication.Passwords;

namespace Approvals.Web.SignIn;

/// <summary>What the forms that check a password have in common.</summary>
internal static class PasswordForms
{
    /// <summary>The message and status for a check that did not succeed. For a throttled name, this also sets <c>Retry-After</c>.</summary>
    /// <param name="incorrect">The message for a wrong password.</param>
    public static (string Error, int Status) RefusalOf(HttpContext context, PasswordCheck check, string incorrect)
    {
        if (check.Wait <= TimeSpan.Zero)
            return (incorrect, StatusCodes.Status401Unauthorized);
        var seconds = (int)Math.Ceiling(check.Wait.TotalSeconds);
        context.Response.Headers.RetryAfter = seconds.ToString(CultureInfo.InvariantCulture);
        var minutes = (seconds + 59) / 60;
        var wait = minutes == 1 ? "a minute" : $"{minutes} minutes";
        var error = $"Too many failed attempts. Try again in {wait}, use another browser in which you've signed in before, "
            + "or ask an operator to unlock your account.";
        return (error, StatusCodes.Status429TooManyRequests);
    }
}
