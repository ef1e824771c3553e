namespace Approvals.Cli.Service;

/// <summary>The result of an applied change. At most one part is set.</summary>
internal sealed record AppliedChange(ApiKey? Key, InvitationLink? Invitation, PersonErasure? Erasure);
