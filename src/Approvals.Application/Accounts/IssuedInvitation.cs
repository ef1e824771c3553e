namespace Approvals.Application.Accounts;

/// <summary>A new invitation with its secret path, which is not stored.</summary>
public sealed record IssuedInvitation(string Path, Invitation Invitation)
{
    public string Token => Path[Invitations.PathPrefix.Length..];
}
