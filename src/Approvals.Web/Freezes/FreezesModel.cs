using Approvals.Application.Freezes;
using Approvals.Domain.Holds;

namespace Approvals.Web.Freezes;

/// <param name="Freezes">The freezes that do not belong to any of the <paramref name="Schedules"/>.</param>
public sealed record FreezesModel(IReadOnlyList<Freeze> Freezes, IReadOnlyList<ListedSchedule> Schedules);
