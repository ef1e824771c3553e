using System.Globalization;
using Approvals.Application.Accounts;
using Approvals.Domain.Accounts;
using Approvals.Domain.Principals;
using MimeKit.Text;

namespace Approvals.Channels.Email;

/// <summary>The text of an email about a local account. It is not a template, because a template could send the link elsewhere.</summary>
/// <param name="Action">The label of the link.</param>
internal sealed record AccountMail(string Subject, string Introduction, string Action, string Url, string Closing)
{
    public string Text => $"{Introduction}\n\n{Action}:\n{Url}\n\n{Closing}\n";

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

        if (invitation.IsReactivation)
        {
            var invited = $"{issuer} invited you to Approvals again. Choose a new password to reactivate your account, {name}.";
            return new AccountMail("Reactivate your Approvals account", invited, "Reactivate your account", url, validity);
        }

        var effect = invitation.RemovesPasskeys ? " Using the link removes your passkeys." : "";
        var what = invitation.RemovesPasskeys ? "sign-in" : "password";
        var isOwn = invitation.IssuedBy == invitation.Name;
        return new AccountMail(
            $"Reset your Approvals {what}",
            $"{(isOwn ? "Someone" : issuer)} requested a {what} reset for {name}.{effect}",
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

    /// <summary>Omits the passkey's name, because an intruder could choose one that makes the alert look harmless.</summary>
    public static AccountMail ForChange(Principal user, CredentialChange change, string settingsUrl)
    {
        var news = change switch
        {
            CredentialChange.PasswordChanged => "The password was changed for",
            CredentialChange.PasskeyAdded => "A passkey was added to",
            CredentialChange.PasskeyRenamed => "A passkey was renamed in",
            CredentialChange.PasskeyRemoved => "A passkey was removed from",
            CredentialChange.LastPasskeyRemoved => "A new password replaced the last passkey of",
            _ => throw new ArgumentOutOfRangeException(nameof(change)),
        };
        return new AccountMail(
            $"{news} your Approvals account",
            $"{news} your account, {user.Name}.",
            "Review your settings",
            settingsUrl,
            "If this wasn't you, ask an operator for a reset link immediately. Using it removes all passkeys and ends all sessions.");
    }

    public string ToHtml()
    {
        using var text = new StringWriter(CultureInfo.InvariantCulture);
        using var html = new HtmlWriter(text);
        html.WriteMarkupText("""<!DOCTYPE html><html lang="en"><body style="font-family: sans-serif">""");
        EmailMinimalMessage.WriteElement(html, HtmlTagId.H3, Subject);
        EmailMinimalMessage.WriteElement(html, HtmlTagId.P, Introduction);
        EmailMinimalMessage.WriteElement(html, HtmlTagId.A, Action, Url);
        EmailMinimalMessage.WriteElement(html, HtmlTagId.P, Closing);
        html.WriteMarkupText("</body></html>\n");
        html.Flush();
        return text.ToString();
    }
}
