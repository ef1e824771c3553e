using System.Globalization;
using Approvals.Domain.Preferences;

namespace Approvals.Channels.Templates.Model;

/// <summary>A time as text for the recipient, as ISO 8601 and in Unix seconds.</summary>
public sealed record DisplayTime(string Text, string Iso, long Unix)
{
    internal static DisplayTime Of(DateTimeOffset at, NamedTimeZone zone) => new(
        LocalTime.Text(at, zone),
        at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture),
        at.ToUnixTimeSeconds());
}
