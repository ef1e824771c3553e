using Approvals.Domain.Principals;

namespace Approvals.Application.Accounts;

/// <summary>An entry in the history of a local account.</summary>
/// <param name="By">The user or service that made the change, or null if the identity provider caused it.</param>
/// <param name="Roles">The roles that the change granted or offered, or null if it did not set any.</param>
/// <param name="Groups">The groups that the change granted or offered, or null if it did not set any.</param>
public sealed record AccountChange(AccountChangeType Type, DateTimeOffset At, Principal? By, Roles? Roles, IReadOnlyList<Principal>? Groups);
