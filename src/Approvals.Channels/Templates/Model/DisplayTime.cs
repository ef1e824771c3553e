using System.Globalization;
using Approvals.Domain.Preferences;

namespace Approvals.Channels.Templates.Model;

/// <summary>A time as text for the recipient, as ISO 8601 and in Unix seconds.</summary>
internal static class DisplayTime
{
    public static Dictionary<string, object?> Of(DateTimeOffset at, NamedTimeZone zone) => new(StringComparer.Ordinal)
    {
        ["text"] = LocalTime.Text(at, zone),
        ["iso"] = at.UtcDateTime.ToString("yyyy-MM-dd'T'HH:mm:ss'Z'", CultureInfo.InvariantCulture),
        ["unix"] = at.ToUnixTimeSeconds(),
    };
}
