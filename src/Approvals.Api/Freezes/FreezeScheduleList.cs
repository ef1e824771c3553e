namespace Approvals.Api.Freezes;

public sealed record FreezeScheduleList(IReadOnlyList<FreezeScheduleView> Items);
