using Approvals.Domain.Principals;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.Accounts;

/// <summary>Issues links that go only to the user's mailbox. The caller never gets the link, even if the email fails.</summary>
public sealed class EmailInvitations(Invitations invitations, IAccountMailer mailer, ILogger<EmailInvitations> log)
{
    /// <inheritdoc cref="Invitations.IsEmailRequired"/>
    public bool IsRequired => invitations.IsEmailRequired;

    /// <summary>Invites a new user, or resets an existing local account.</summary>
    /// <returns>Null if the name belongs to an SSO or SCIM user, or if another person has one of the logins.</returns>
    /// <exception cref="AccountMailException">The email was not sent, and the link was revoked.</exception>
    public async Task<Invitation?> InviteAsync(InvitationSpec spec, Caller caller, CancellationToken cancellationToken)
    {
        if (await invitations.IssueAsync(spec, caller, isEmailed: true, cancellationToken) is not { } issued)
            return null;
        // The link is stored, so the email is sent even if the operator closes the page.
        await SendAsync(issued, CancellationToken.None);
        return issued.Invitation;
    }

    /// <summary>Emails the link for Forgot password, if the name has an account that can get one.</summary>
    /// <exception cref="AccountMailException">The email was not sent, and the link was revoked.</exception>
    public async Task RecoverAsync(Principal name, CancellationToken cancellationToken)
    {
        if (mailer.FindObstacle(name) is null && await invitations.IssueRecoveryLinkAsync(name, cancellationToken) is { } issued)
            await SendAsync(issued, cancellationToken);
    }

    private async Task SendAsync(IssuedInvitation issued, CancellationToken cancellationToken)
    {
        var user = issued.Invitation.Name!.Text;
        try
        {
            await mailer.SendLinkAsync(issued, cancellationToken);
            log.LogInformation("Emailed a password link to {User}", user);
        }
        catch (AccountMailException failure)
        {
            log.LogWarning("Could not email a password link to {User}: {Reason}", user, failure.Message);
            await invitations.RevokeUnsentAsync(issued);
            throw;
        }
    }
}
