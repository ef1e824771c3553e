using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Application.PersonalData;

/// <summary>A request in which a person occurs.</summary>
/// <param name="Names">Those of the person's names that occur.</param>
public sealed record PersonMatch(Approval Approval, PersonPart Part, IReadOnlyList<Principal> Names);
