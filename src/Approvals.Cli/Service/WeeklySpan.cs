namespace Approvals.Cli.Service;

/// <summary>Two days with a time, such as <c>fri 16:00</c>.</summary>
internal sealed record WeeklySpan(string From, string Until);
