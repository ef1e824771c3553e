using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Conditions;

/// <summary>The server's knowledge at the creation of a request. No request body can set it.</summary>
/// <param name="At">The database's time; null if it is unknown.</param>
/// <param name="Initiator">Null unless the initiator is the requesting user or is verified.</param>
public sealed record CreationFacts(DateTimeOffset? At, InitiatorFacts? Initiator)
{
    public static CreationFacts Unknown { get; } = new(At: null, Initiator: null);

    /// <summary>The policy's time zone; null for UTC.</summary>
    public string? TimeZone { get; init; }

    /// <summary>
    /// The offset of <see cref="TimeZone"/>; null if the server lacks that zone. It is recorded, so that all nodes get the same result.
    /// </summary>
    public int? UtcOffsetMinutes { get; init; }

    /// <summary>The request's start time, if it is later than <see cref="At"/>. The facts about the time then describe it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? Start { get; init; }

    /// <summary>The offset of <see cref="TimeZone"/> at <see cref="Start"/>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? StartUtcOffsetMinutes { get; init; }

    /// <summary>The facts of a past request. Membership is known only for the groups that its own conditions asked about.</summary>
    public static CreationFacts RecordedIn(Approval past)
    {
        var request = past.Request;
        if (request.Facts is { } recorded)
            return recorded;
        var isVerified = request.Requester.IsUser || request.Workload?.HasVerifiedInitiator == true;
        var initiator = isVerified && request.StartedBy is { } name ? new InitiatorFacts(name, Groups: null) : null;
        return new CreationFacts(past.CreatedAt, initiator);
    }

    /// <summary>The facts that a request with these valid conditions reads and records.</summary>
    internal CreationFacts For(IEnumerable<Condition> conditions, Workload? workload)
    {
        // The actor of such an event can be a member who only labeled or commented on an outsider's code.
        if (workload is not null && OpenEvents.Include(workload))
            return this with { Initiator = null };
        var asked = conditions.SelectMany(condition => condition.Nodes()).SelectMany(FactOperands.PrincipalsIn);
        return this with { Initiator = Initiator?.LimitedTo([.. asked.Distinct()]) };
    }

    /// <returns>Null if the fact is unknown.</returns>
    internal RawJson? ValueOf(string fact) => (fact, LocalStart()) switch
    {
        (FactPointers.Hour, { } time) => new RawJson(time.Hour.ToString(CultureInfo.InvariantCulture)),
        (FactPointers.Weekday, { } time) => JsonOf(FactPointers.Weekdays[((int)time.DayOfWeek + 6) % 7]),
        (FactPointers.Date, { } time) => JsonOf(CalendarDate.Of(time)),
        (FactPointers.InitiatorName, _) when Initiator is not null => JsonOf(Initiator.Name.Text),
        (FactPointers.InitiatorGroups, _) when Initiator?.Groups is { } groups =>
            new RawJson($"[{string.Join(',', groups.Select(group => JsonOf(group.Text).Text))}]"),
        _ => null,
    };

    /// <summary>Resolves a relative time to a local date if the compared value is a date, and otherwise to a timestamp.</summary>
    /// <returns>Null if the time is unknown.</returns>
    internal RawJson? Resolve(RelativeTime relative, JsonElement? compared)
    {
        if (Local(At, UtcOffsetMinutes) is not { } start || relative.From(start) is not { } time)
            return null;
        var isDate = compared is { ValueKind: JsonValueKind.String } text && CalendarDate.Parse(text.GetString()) is not null;
        return JsonOf(isDate ? CalendarDate.Of(time) : UtcJsonConverter.Text(time));
    }

    private static RawJson JsonOf(string text) => new(JsonSerializer.Serialize(text, DomainJson.Compact.String));

    private DateTimeOffset? LocalStart() => Start is null ? Local(At, UtcOffsetMinutes) : Local(Start, StartUtcOffsetMinutes);

    private DateTimeOffset? Local(DateTimeOffset? time, int? offsetOfZone)
    {
        var offset = TimeZone is null ? 0 : offsetOfZone;
        return offset is { } minutes ? time?.ToOffset(TimeSpan.FromMinutes(minutes)) : null;
    }
}
