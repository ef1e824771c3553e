using Approvals.Domain;

namespace Approvals.Application.Freezes;

/// <summary>Either the stored schedule, or the reason why it was not created.</summary>
/// <param name="Changed">False for a refusal or a preview, and if the schedule already existed.</param>
public sealed record ScheduleResult(ListedSchedule? Listed, Refusal? Refusal, bool Changed);
