using Approvals.Domain.Principals;

namespace Approvals.Application.Accounts;

/// <summary>Stores invitations by the digest of their token. All methods throw <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.</summary>
public interface IInvitationStore
{
    /// <summary>Creates the account if it is new, and replaces its earlier link.</summary>
    /// <returns>Null if the name belongs to a user who has no local account.</returns>
    Task<Invitation?> AddAsync(string digest, InvitationSpec spec, Principal issuedBy, TimeSpan lifetime, CancellationToken cancellationToken);

    /// <returns>Null if a setup link has been used, or if an older version created the database.</returns>
    Task<Invitation?> AddSetupLinkAsync(string digest, Principal issuedBy, TimeSpan lifetime, CancellationToken cancellationToken);

    /// <returns>Null unless the link is valid.</returns>
    Task<Invitation?> FindAsync(string digest, CancellationToken cancellationToken);

    /// <summary>Uses the link, sets the password and ends the account's sessions in one transaction.</summary>
    /// <param name="name">The name for the account that a setup link creates, or else the name in the invitation.</param>
    Task<AcceptResult> AcceptAsync(string digest, Principal name, StoredPassword password, CancellationToken cancellationToken);
}
