using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Preferences;
using Approvals.Web.Components;

namespace Approvals.Web.Preferences;

/// <summary>
/// The fields of the settings page, filled from preferences and converted back. A form that the person did not change gives exactly the same
/// preferences. The form does not validate them; <see cref="PersonalPreferences"/> does.
/// </summary>
public sealed record PreferenceForm
{
    private static readonly string[] LocalFormats = ["yyyy-MM-dd'T'HH:mm", "yyyy-MM-dd'T'HH:mm:ss"];

    /// <summary>
    /// A digest of the stored preferences from which the form was filled. The form replaces all of them, so it is refused when others are stored by then.
    /// </summary>
    public string Version { get; init; } = "";

    /// <summary>The chosen channels by kind of event. An event that is missing here uses the channels that the request names.</summary>
    public IReadOnlyDictionary<string, IReadOnlyList<string>> Channels { get; init; } = new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);

    public string TimeZone { get; init; } = "";

    public string QuietFrom { get; init; } = "";

    public string QuietTo { get; init; } = "";

    /// <summary>Empty when the quiet hours are in the person's own time zone.</summary>
    public string QuietZone { get; init; } = "";

    /// <summary>A local time in the person's time zone.</summary>
    public string OutOfOfficeFrom { get; init; } = "";

    public string OutOfOfficeTo { get; init; } = "";

    /// <summary>
    /// The instants from which the two local times were computed. A local time that the person did not change keeps its instant, because a local time
    /// has no seconds and may stand for two instants.
    /// </summary>
    public string OutOfOfficeFromInstant { get; init; } = "";

    public string OutOfOfficeToInstant { get; init; } = "";

    public string DelegateName { get; init; } = "";

    /// <summary>The unknown delegate about whom the page has warned.</summary>
    public string ConfirmedDelegate { get; init; } = "";

    /// <summary>The person's time zone; UTC when the field is empty or has an unknown name.</summary>
    public NamedTimeZone Zone => LocalTime.Zone(TimeZone) ?? NamedTimeZone.Utc;

    /// <summary>The key of a <see cref="ChannelPreset"/>, or <see cref="ChannelPreset.Own"/>.</summary>
    public string Preset => new PersonalPreferences(Channels).IsInAppOnly() ? ChannelPreset.InAppOnly : ChannelPreset.KeyOf(Channels);

    /// <param name="device">
    /// The time zone of the person's device. It is suggested to a person who has stored none, unless other times are stored, because those are in UTC.
    /// </param>
    public static PreferenceForm Of(PersonalPreferences preferences, NamedTimeZone? device = null)
    {
        var zone = LocalTime.Zone(preferences.TimeZone) ?? NamedTimeZone.Utc;
        var (quiet, period) = (preferences.QuietHours, preferences.OutOfOffice);
        return new()
        {
            Version = VersionOf(preferences),
            Channels = preferences.Channels ?? new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal),
            TimeZone = preferences.TimeZone ?? (quiet is null && period is null ? device?.Id : null) ?? "",
            QuietFrom = quiet?.From ?? "",
            QuietTo = quiet?.To ?? "",
            QuietZone = quiet is null || quiet.TimeZone == OrUtc(preferences.TimeZone) ? "" : quiet.TimeZone ?? "",
            OutOfOfficeFrom = LocalText(period?.From, zone),
            OutOfOfficeTo = LocalText(period?.To, zone),
            OutOfOfficeFromInstant = period?.From is { } from ? UtcJsonConverter.Text(from) : "",
            OutOfOfficeToInstant = period?.To is { } to ? UtcJsonConverter.Text(to) : "",
            DelegateName = period?.DelegatePrincipal is { } person ? PersonField.Text(person) : "",
        };
    }

    /// <summary>The <see cref="Version"/> of a form that is filled from these preferences.</summary>
    public static string VersionOf(PersonalPreferences preferences) =>
        Convert.ToHexStringLower(SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(preferences, DomainJson.Compact.PersonalPreferences)));

    public static PreferenceForm Read(IFormCollection form) => new()
    {
        Version = Text(form, "version"),
        // The form names each event that it contains in "kinds", because the absence of an event says nothing about its channels.
        Channels = ChannelPreset.Find(Text(form, "preset"))?.Channels ?? PersonalPreferences.Events.Keys.Where(name => form["kinds"].Contains(name) && form["asked." + name].Count == 0)
            .ToDictionary(name => name, name => InOrder(form["channels." + name].OfType<string>(), Text(form, "order." + name)), StringComparer.Ordinal),
        TimeZone = Text(form, "timeZone"),
        QuietFrom = Text(form, "quietFrom"),
        QuietTo = Text(form, "quietTo"),
        QuietZone = Text(form, "quietZone"),
        OutOfOfficeFrom = Text(form, "awayFrom"),
        OutOfOfficeTo = Text(form, "awayTo"),
        OutOfOfficeFromInstant = Text(form, "awayFromAt"),
        OutOfOfficeToInstant = Text(form, "awayToAt"),
        DelegateName = Text(form, "standIn"),
        ConfirmedDelegate = Text(form, "confirmedDelegate"),
    };

    public PersonalPreferences ToPreferences() => new PersonalPreferences(
        Channels.Count == 0 ? null : Channels,
        TimeZone.Length == 0 ? null : TimeZone,
        QuietFrom.Length + QuietTo.Length == 0 ? null : new QuietHours(QuietFrom, QuietTo, QuietZone.Length > 0 ? QuietZone : OrUtc(TimeZone)),
        OutOfOfficeFrom.Length + OutOfOfficeTo.Length + DelegateName.Length == 0 ? null : new OutOfOfficePeriod(
            // A local time may stand for two instants. The period starts at the earlier one and ends at the later one, so that it has no gap.
            Instant(OutOfOfficeFrom, OutOfOfficeFromInstant, last: false), Instant(OutOfOfficeTo, OutOfOfficeToInstant, last: true), PersonField.Principal(DelegateName))).Normalized();

    /// <summary>Null for a text that is not a local time.</summary>
    public static DateTime? Parse(string local) =>
        DateTime.TryParseExact(local, LocalFormats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var time) ? time : null;

    private DateTimeOffset? Instant(string local, string at, bool last)
    {
        if (DateTimeOffset.TryParseExact(at, UtcJsonConverter.Format, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var original) && LocalText(original, Zone) == local)
            return original;
        return Parse(local) is { } time ? LocalTime.Instant(time, Zone, last) : null;
    }

    private static string LocalText(DateTimeOffset? at, NamedTimeZone zone) =>
        at is { } instant ? LocalTime.ToLocalTime(instant, zone).ToString(LocalFormats[0], CultureInfo.InvariantCulture) : "";

    private static string OrUtc(string? zone) => string.IsNullOrEmpty(zone) ? "UTC" : zone;

    /// <summary>
    /// The chosen channels in their order of preference, which checkboxes cannot express. Channels that were chosen before keep their place; new ones
    /// come last.
    /// </summary>
    private static IReadOnlyList<string> InOrder(IEnumerable<string> ticked, string before)
    {
        var places = before.Split(' ', StringSplitOptions.RemoveEmptyEntries).Distinct(StringComparer.Ordinal).Index().ToDictionary(place => place.Item, place => place.Index, StringComparer.Ordinal);
        return [.. ticked.OrderBy(channel => places.GetValueOrDefault(channel, int.MaxValue))];
    }

    private static string Text(IFormCollection form, string name) => form[name].ToString().Trim();
}
