using System.Globalization;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Examples;
using Approvals.Domain.Preferences;
using Approvals.Web.Components;

namespace Approvals.Web.PolicyEditor;

/// <summary>The sample request under Try it, as typed. Every field can be empty.</summary>
/// <param name="Time">A local time in the policy's time zone.</param>
/// <param name="Groups">The initiator's groups. See <see cref="GroupsField"/>.</param>
public sealed record TrialFields(string Context, string Claims, string Time, string Initiator, string Groups)
{
    public static TrialFields Empty { get; } = new("", "", "", "", "");

    public string Service { get; init; } = "";

    public bool HasFacts => Time.Length > 0 || HasInitiator;

    private bool HasInitiator => Initiator.Length > 0 || Groups.Length > 0;

    public static TrialFields Read(IFormCollection form) => new(
        form.Typed("try-context"), form.Typed("try-claims"), form.Typed("try-time"), form.Typed("try-initiator"), form.Typed("try-groups"))
    {
        Service = form.Typed("try-service"),
    };

    /// <summary>A field that cannot be read is null in the result.</summary>
    public ExampleSpec ToExample(PolicyDocument policy) => new(Name: null)
    {
        Context = PolicyJson.ReadPart<RawJson>(Context),
        Service = TypedValues.NullIfEmpty(Service),
        Claims = PolicyJson.ReadPart<RawJson>(Claims),
        At = TimestampIn(LocalTime.Zone(policy.TimeZone) ?? NamedTimeZone.Utc),
        Initiator = HasInitiator ? ToPerson() : null,
    };

    private ExamplePerson ToPerson() => new(Initiator.Length > 0 ? PersonField.Principal(Initiator) : PolicyTrial.Requester.Text)
    {
        Groups = [.. GroupsField.Names(Groups).Select(name => "group:" + GroupsField.WithoutKind(name))],
    };

    private string? TimestampIn(NamedTimeZone zone)
    {
        var isTime = DateTime.TryParseExact(Time, "yyyy-MM-dd'T'HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out var local);
        if (!isTime || local.Year is < 1970 or > 9998 || zone.IsInvalidTime(local))
            return null;
        var instant = LocalTime.Instant(local, zone, last: true)!.Value;
        return instant.ToOffset(zone.GetUtcOffset(instant)).ToString("yyyy-MM-dd'T'HH:mm:sszzz", CultureInfo.InvariantCulture);
    }
}
