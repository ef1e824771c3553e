namespace Approvals.Domain.Principals;

/// <summary>How the entry of a workload token turns the logins of its platform into user names.</summary>
/// <param name="UserOf">Returns null for a login that the entry cannot map.</param>
/// <param name="Remedy">Says which setting makes the run's actor known. Null if the entry has no <c>Initiator</c>.</param>
public sealed record RunUsers(Func<string, Principal?> UserOf, string? Remedy);
