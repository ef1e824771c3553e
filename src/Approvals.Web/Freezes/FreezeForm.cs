using Approvals.Domain.Holds;
using Approvals.Web.Components;

namespace Approvals.Web.Freezes;

/// <summary>The fields of a new freeze or schedule, as typed.</summary>
/// <param name="Scope"><see cref="All"/>, <see cref="Only"/> or <see cref="Except"/>.</param>
public sealed record FreezeForm(string Reason, string Scope, IReadOnlyList<string> Policies, TypedTime From, TypedTime Until)
{
    public const string All = "all";
    public const string Only = "only";
    public const string Except = "except";

    /// <summary>Empty for all environments.</summary>
    public IReadOnlyList<string> Environments { get; private init; } = [];

    /// <summary>One name per line, because a name can contain commas and spaces. Empty for all services.</summary>
    public string Services { get; private init; } = "";

    public bool IsWeekly { get; private init; }

    public WeeklyFields Weekly { get; private init; } = WeeklyFields.Weekend;

    public static FreezeForm Empty => new("", All, [], TypedTime.Empty, TypedTime.Empty);

    /// <summary>The form for a schedule that will replace this one. The form has room for one weekly period.</summary>
    public static FreezeForm Like(FreezeSchedule schedule)
    {
        var span = schedule.Weekly[0];
        var form = Empty with
        {
            Reason = schedule.Reason,
            Environments = schedule.Environments ?? [],
            Services = string.Join('\n', schedule.Services ?? []),
            IsWeekly = true,
            Weekly = new WeeklyFields(span.From.Day, span.From.Clock, span.Until.Day, span.Until.Clock, schedule.TimeZone),
        };
        if (schedule.Policies is not null)
            return form with { Scope = Only, Policies = schedule.Policies };
        return schedule.Except.Count > 0 ? form with { Scope = Except, Policies = schedule.Except } : form;
    }

    public static FreezeForm Read(IFormCollection form)
    {
        return new FreezeForm(
            form["reason"].ToString().Trim(), form["scope"].FirstOrDefault() ?? All, [.. form["policies"].OfType<string>()],
            TypedTime.Read(form, "from"), TypedTime.Read(form, "until"))
        {
            Environments = [.. form["environments"].OfType<string>()],
            Services = form["services"].ToString(),
            IsWeekly = form["repeat"] == "weekly",
            Weekly = WeeklyFields.Read(form),
        };
    }

    /// <summary>The errors that <see cref="ToSpec"/> would hide, by field.</summary>
    public IReadOnlyDictionary<string, string[]> Validate()
    {
        var errors = new Dictionary<string, string[]>(StringComparer.Ordinal);
        if (Scope is Only or Except && Policies.Count == 0)
            errors["policies"] = ["Select at least one policy."];
        if (IsWeekly)
            return errors;
        if (From.Error is { } from)
            errors["from"] = [from];
        if (Until.Error is { } until)
            errors["until"] = [until];
        return errors;
    }

    public FreezeSpec ToSpec() => new()
    {
        Reason = Reason,
        Policies = Scope == Only ? Policies : null,
        Except = Scope == Except ? Policies : null,
        Environments = Environments.Count == 0 ? null : Environments,
        Services = ServiceNames(),
        From = From.Earliest is { } start ? DisplayText.Iso(start) : null,
        Until = Until.Latest is { } end ? DisplayText.Iso(end) : null,
    };

    public FreezeScheduleSpec ToScheduleSpec() => new()
    {
        Reason = Reason,
        Policies = Scope == Only ? Policies : null,
        Except = Scope == Except ? Policies : null,
        Environments = Environments.Count == 0 ? null : Environments,
        Services = ServiceNames(),
        TimeZone = Weekly.TimeZone,
        Weekly = [Weekly.ToSpec()],
    };

    private string[]? ServiceNames()
    {
        var names = Services.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return names.Length == 0 ? null : names;
    }
}
