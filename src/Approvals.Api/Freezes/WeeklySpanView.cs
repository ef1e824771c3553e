namespace Approvals.Api.Freezes;

/// <summary>A part of every week, between two days with a time such as <c>fri 16:00</c>.</summary>
public sealed record WeeklySpanView(string From, string Until);
