using System.Globalization;
using Approvals.Domain.Preferences;
using Approvals.Http.Authentication.Sessions;
using Approvals.Web.Components;
using Approvals.Web.Notifications;
using Approvals.Web.Rendering;

namespace Approvals.Web.Preferences;

/// <param name="Channels">The channels of this service.</param>
public sealed record PreferenceModel(PreferenceForm Form, IReadOnlyList<string> Channels)
{
    /// <summary>The message after saving; null when nothing was saved.</summary>
    public string? Saved { get; init; }

    /// <summary>True when nothing was saved, because other preferences were stored since the person opened the page.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>Validation errors by field of the preferences.</summary>
    public IReadOnlyDictionary<string, string[]> Errors { get; init; } = new Dictionary<string, string[]>(StringComparer.Ordinal);

    /// <summary>Where the person is signed in; null on a page that shows errors of the form.</summary>
    public Part<IReadOnlyList<SessionView>>? Sessions { get; init; }

    /// <summary>The session in which the page was opened; null with a token.</summary>
    public Guid? Session { get; init; }

    public required DateTimeOffset Now { get; init; }

    /// <summary>The kinds of events in groups, in the order in which they occur for a request.</summary>
    public static IReadOnlyList<(string Group, string[] Kinds)> Groups { get; } =
    [
        ("Needs your review", ["requested", "stageOpened", "reminder", "escalated"]),
        ("Request activity", ["voteCast", "voteRetracted", "commented", "delegated", "delegationRevoked"]),
        ("Outcomes", ["decided", "revoked", "resultReported", "undelivered"]),
    ];

    /// <summary>The table of channels as one line of text.</summary>
    public string Summary
    {
        get
        {
            if (Form.Channels.Count == 0)
                return "You're notified through the channels specified by each request.";
            var own = Groups.SelectMany(group => group.Kinds).Where(Form.Channels.ContainsKey).Select(kind =>
                $"{NotificationModel.TextOf(kind)}: {(Form.Channels[kind] is { Count: > 0 } chosen ? DisplayText.List(chosen.Select(ChannelText.Of)) : "off")}.");
            return $"Custom settings: {string.Join(' ', own)} All other notifications use the channels specified by each request.";
        }
    }

    public string? ErrorOf(string field) => Errors.TryGetValue(field, out var messages) ? string.Join(' ', messages) : null;

    /// <summary>The API's message for a missing user asks for <c>user:NAME</c>, which this field does not need.</summary>
    public string? DelegateError => Errors.ContainsKey(DelegateField.ErrorKey) && Away?.DelegatePrincipal?.IsUser != true
        ? "Enter one person's email address."
        : ErrorOf(DelegateField.ErrorKey);

    public string? OutOfOfficeFromNote => AmbiguousTimeNote(Form.OutOfOfficeFrom, Form.OutOfOfficeFromInstant);

    public string? OutOfOfficeToNote
    {
        get
        {
            if (Errors.Count > 0 || Away is not { From: { } from, To: { } to })
                return null;
            if (to <= Now)
                return "This out-of-office period has ended.";
            return to - from > TimeSpan.FromDays(366) || from - Now > TimeSpan.FromDays(366)
                ? $"{DisplayText.Span(to - from)}, starting in {DisplayText.Span(from > Now ? from - Now : TimeSpan.Zero)}. Check that the year is correct."
                : AmbiguousTimeNote(Form.OutOfOfficeTo, Form.OutOfOfficeToInstant);
        }
    }

    private OutOfOfficePeriod? Away => Form.ToPreferences().OutOfOffice;

    /// <summary>
    /// The message after saving. It explains each typed local time that does not exist, because the clock is put forward then. It ignores times that
    /// are not in the saved preferences, because anybody can write an address.
    /// </summary>
    public static string SavedText(PersonalPreferences saved, IEnumerable<string?> typed)
    {
        var zone = LocalTime.Zone(saved.TimeZone) ?? NamedTimeZone.Utc;
        var skipped = typed.Select(text => PreferenceForm.Parse(text ?? "")).OfType<DateTime>().Where(time =>
            zone.IsInvalidTime(time) && LocalTime.Instant(time, zone, last: false) is { } instant && (instant == saved.OutOfOffice?.From || instant == saved.OutOfOffice?.To));
        return string.Join(' ', skipped.Select(time =>
            $"{Reading(time)} does not exist in {zone.Id} because clocks move forward at that time. It was saved as {Reading(LocalTime.ToLocalTime(LocalTime.Instant(time, zone, last: false)!.Value, zone))}.").Prepend("Saved."));
    }

    /// <summary>A note for a local time that occurs twice, because the clock is put back; null for every other time.</summary>
    private string? AmbiguousTimeNote(string local, string at)
    {
        if (PreferenceForm.Parse(local) is not { } time || !Form.Zone.IsAmbiguousTime(time) || !DateTimeOffset.TryParse(at, CultureInfo.InvariantCulture, out var instant))
            return null;
        var isFirst = instant == LocalTime.Instant(time, Form.Zone, last: false);
        return $"This time occurs twice in {Form.Zone.Id} because clocks move back that night. This is the {(isFirst ? "first" : "second")} occurrence, {instant.UtcDateTime.ToString("HH:mm", CultureInfo.InvariantCulture)} UTC.";
    }

    private static string Reading(DateTime time) => time.ToString("d MMM yyyy, HH:mm", CultureInfo.InvariantCulture);
}
