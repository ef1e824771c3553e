using Approvals.Domain.Holds;

namespace Approvals.Application.Freezes;

/// <param name="Occurrences">The current and planned freezes of the schedule, earliest first.</param>
/// <param name="Warnings">Empty unless the caller is an operator, because they reveal the settings of policies.</param>
public sealed record ListedSchedule(FreezeSchedule Schedule, IReadOnlyList<Freeze> Occurrences, IReadOnlyList<string> Warnings)
{
    /// <summary>The current occurrence, or else the next one. Null if all stored occurrences were lifted.</summary>
    public Freeze? Next => Occurrences.Count == 0 ? null : Occurrences[0];
}
