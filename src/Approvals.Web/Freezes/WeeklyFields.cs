using Approvals.Domain.Holds;

namespace Approvals.Web.Freezes;

/// <summary>The times of a weekly freeze, as typed.</summary>
/// <param name="TimeZone">Null until the form is submitted. The page then offers the reader's time zone.</param>
public sealed record WeeklyFields(string FromDay, string FromTime, string UntilDay, string UntilTime, string? TimeZone)
{
    public static WeeklyFields Weekend { get; } = new("Friday", "16:00", "Monday", "08:00", TimeZone: null);

    public static WeeklyFields Read(IFormCollection form) => new(
        form["fromDay"].ToString(), form["fromTime"].ToString(), form["untilDay"].ToString(), form["untilTime"].ToString(),
        form["timeZone"].FirstOrDefault()?.Trim());

    public WeeklySpanSpec ToSpec() => new($"{FromDay} {FromTime}", $"{UntilDay} {UntilTime}");
}
