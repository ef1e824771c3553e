using Approvals.Domain.Principals;

namespace Approvals.Api.Membership;

/// <summary>A person after a change.</summary>
/// <param name="Logins">The person's names on other platforms.</param>
public sealed record PersonView(Principal Name, IReadOnlyList<string> Logins);
