using Approvals.Application.Freezes;
using Approvals.Domain.Holds;

namespace Approvals.Web.Freezes;

/// <param name="Preview">The effect of lifting the current occurrence; null if none is in force.</param>
public sealed record RemoveScheduleModel(FreezeSchedule Schedule, LiftPreview? Preview);
