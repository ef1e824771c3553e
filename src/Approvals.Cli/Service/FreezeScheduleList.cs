namespace Approvals.Cli.Service;

internal sealed record FreezeScheduleList(IReadOnlyList<FreezeSchedule> Items);
