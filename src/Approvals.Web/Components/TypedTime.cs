using System.Globalization;
using Approvals.Domain.Preferences;

namespace Approvals.Web.Components;

/// <summary>The value of a <see cref="TimeField"/>.</summary>
/// <param name="Zone">The time zone that the field named. The reader's time zone can change before the form is submitted.</param>
public sealed record TypedTime(string Text, NamedTimeZone? Zone)
{
    private static readonly string[] Formats = ["yyyy-MM-dd'T'HH:mm", "yyyy-MM-dd'T'HH:mm:ss"];

    public static TypedTime Empty { get; } = new("", null);

    /// <summary>The first instant with this local time, which occurs twice when clocks move back. Null if empty or invalid.</summary>
    public DateTimeOffset? Earliest => InstantOf(last: false);

    /// <summary>The last instant with this local time. Null if empty or invalid.</summary>
    public DateTimeOffset? Latest => InstantOf(last: true);

    public string? Error
    {
        get
        {
            if (Parse(Text) is { } local && Zone?.IsInvalidTime(local) == true)
                return $"This time does not exist in {Zone.Id}, because clocks move forward.";
            return Text.Length > 0 && Earliest is null ? "Enter a date and a time." : null;
        }
    }

    public static TypedTime Read(IFormCollection form, string name) =>
        new(form[name].ToString().Trim(), LocalTime.Zone(form[ZoneFieldOf(name)]));

    public static string ZoneFieldOf(string name) => name + "Zone";

    private static DateTime? Parse(string text) =>
        DateTime.TryParseExact(text, Formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var time) ? time : null;

    private DateTimeOffset? InstantOf(bool last) =>
        Zone is not null && Parse(Text) is { } local ? LocalTime.Instant(local, Zone, last) : null;
}
