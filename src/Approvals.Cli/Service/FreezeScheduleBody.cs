namespace Approvals.Cli.Service;

internal sealed record FreezeScheduleBody(string Reason, string[]? Policies, string[]? Except, string TimeZone, WeeklySpan[] Weekly);
