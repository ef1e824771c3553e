using Approvals.Domain.Principals;

namespace Approvals.Application.AdminLog;

/// <summary>The person who held a name when a change was proposed.</summary>
/// <param name="Names">All of the person's names.</param>
public sealed record BoundPerson(Guid Id, IReadOnlyList<Principal> Names);
