using System.Net;
using Approvals.Application.Accounts;
using Approvals.Domain.Accounts;
using Approvals.Domain.Principals;

namespace Approvals.Channels.Email;

/// <summary>The text of an email about a local account. It is not a template, because a template could send the link elsewhere.</summary>
/// <param name="Action">The label of the link.</param>
internal sealed record AccountMail(string Subject, string Introduction, string Action, string Url, string Closing)
{
    public string Text => $"{Introduction}\n\n{Action}:\n{Url}\n\n{Closing}\n";

    public string Html => $"""
        <!DOCTYPE html>
        <html lang="en">
        <head><meta charset="utf-8"><meta name="viewport" content="width=device-width"><title>{Encode(Subject)}</title></head>
        <body style="margin:0;padding:24px;background-color:#ffffff;color:#1b1f24;font:16px/1.5 system-ui,sans-serif;">
        <div style="max-width:520px;margin:0 auto;overflow-wrap:anywhere;">
        <h1 style="font-size:20px;">{Encode(Subject)}</h1>
        <p>{Encode(Introduction)}</p>
        <p><a href="{Encode(Url)}" style="display:inline-block;padding:10px 18px;border-radius:7px;background-color:#1b1f24;color:#ffffff;
        font-weight:600;text-decoration:none;">{Encode(Action)}</a></p>
        <p style="color:#3d444d;">{Encode(Closing)}</p>
        </div>
        </body>
        </html>

        """;

    public static AccountMail For(Invitation invitation, string url)
    {
        var name = invitation.Name!.Name;
        var issuer = invitation.IssuedBy.IsUser ? invitation.IssuedBy.Name : "An operator";
        var validity = $"The link works once and expires in {Invitations.Lifetime.TotalHours:0} hours.";
        if (!invitation.IsReset)
        {
            var invited = $"{issuer} invited you to Approvals, where your team requests and gives approvals. You will sign in as {name}.";
            return new AccountMail("You're invited to Approvals", invited, "Create your account", url, validity);
        }

        var isOwn = invitation.IssuedBy == invitation.Name;
        return new AccountMail(
            "Reset your Approvals password",
            $"{(isOwn ? "Someone" : issuer)} requested a password reset for {name}.",
            "Choose a new password",
            url,
            $"{(isOwn ? "The link works once and expires in one hour." : validity)} If you didn't expect this email, you can ignore it. "
            + "Nothing changes until the link is used.");
    }

    public static AccountMail ForLock(Principal user, string forgotPasswordUrl) => new(
        "Your Approvals account is locked",
        $"The account {user.Name} was locked after {SignInThrottle.MaxFailures} failed sign-in attempts. If that wasn't you, someone may "
        + "be guessing your password.",
        "Reset your password to unlock the account",
        forgotPasswordUrl,
        "You can also ask an operator to unlock it. Browsers in which you've signed in before still work, unless they made the attempts.");

    private static string Encode(string text) => WebUtility.HtmlEncode(text);
}
