using Approvals.Domain.Principals;

namespace Approvals.Web.Setup;

/// <summary>Whether the server can recognize the team's members by the names that a CI platform sends.</summary>
/// <param name="Missing">The active people without a GitHub or GitLab name, among the first page of people.</param>
public sealed record TeamLogins(IReadOnlyList<Principal> Missing, bool HasAnyLogin);
