using Approvals.Application.PersonalData;

namespace Approvals.Application.TwoPerson;

/// <summary>The result of the erasure that an administration request permitted.</summary>
/// <param name="Result">The totals of all its runs, and the records that mention the person today.</param>
/// <param name="IsComplete">False if its latest run has not reached the end.</param>
/// <param name="Erasable">The number of requests that another run would change, such as those that were decided since.</param>
public sealed record AppliedErasure(PersonErasure Result, bool IsComplete, int Erasable);
