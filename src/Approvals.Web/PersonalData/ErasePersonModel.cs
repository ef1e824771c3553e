using Approvals.Application.PersonalData;
using Approvals.Domain.Principals;

namespace Approvals.Web.PersonalData;

/// <param name="Reason">As typed.</param>
/// <param name="Error">What is wrong with the reason; null at first.</param>
public sealed record ErasePersonModel(Principal Person, PersonSummary Summary, string Reason, string? Error)
{
    /// <summary>True if the operator's changes could not be approved without this person.</summary>
    public bool LocksOut { get; init; }
}
