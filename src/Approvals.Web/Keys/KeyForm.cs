using System.Globalization;
using Approvals.Api.Keys;
using Approvals.Application.Keys;
using Approvals.Domain.Principals;
using Approvals.Web.Components;

namespace Approvals.Web.Keys;

/// <summary>The fields for a new API key, as typed.</summary>
public sealed record KeyForm
{
    public string Name { get; init; } = "";

    public IReadOnlyList<string> Roles { get; init; } = [];

    /// <summary>Separated by commas.</summary>
    public string Groups { get; init; } = "";

    /// <summary>For how many days the key is valid; empty: for ever.</summary>
    public string Days { get; init; } = "";

    /// <summary>Whose agent uses the key; empty: it is for another program.</summary>
    public string Owner { get; init; } = "";

    public string Run { get; init; } = "";

    public string Host { get; init; } = "";

    /// <summary>Empty: not limited.</summary>
    public string Questions { get; init; } = "";

    /// <summary>Empty: not limited.</summary>
    public string Calls { get; init; } = "";

    /// <summary>The policy that binds the key; empty for none.</summary>
    public string Policy { get; init; } = "";

    /// <summary>Null if the key does not expire.</summary>
    public int? LifetimeDays =>
        int.TryParse(Days, NumberStyles.None, CultureInfo.InvariantCulture, out var days) && days <= 3650 ? days : null;

    /// <summary>The choices for <see cref="Days"/>.</summary>
    public static IReadOnlyList<(string Days, string Text)> Lifetimes { get; } = [("30", "30 days"), ("90", "90 days"), ("365", "1 year"), ("", "No expiration")];

    public static KeyForm Empty => new() { Roles = ["requester"], Days = KeyDefaults.Days };

    /// <summary>The form for a key with the same permissions as an existing one.</summary>
    public static KeyForm Like(ApiKey key) => Empty with
    {
        Name = key.Name,
        Roles = key.Roles,
        Groups = GroupsField.Join(key.Groups),
        Owner = Principal.TryParse(key.Agent?.Owner, out var owner) ? PersonField.Text(owner) : "",
        Run = key.Agent?.Run ?? "",
        Host = key.Agent?.Host ?? "",
        Questions = key.Agent?.QuestionsPerHour?.ToString(CultureInfo.InvariantCulture) ?? "",
        Calls = key.Agent?.CallsPerHour?.ToString(CultureInfo.InvariantCulture) ?? "",
    };

    public static KeyForm Read(IFormCollection form) =>
        new()
        {
            Name = form["name"].ToString().Trim(),
            Roles = [.. form["roles"].OfType<string>()],
            Groups = form["groups"].ToString(),
            Days = form["days"].ToString(),
            Policy = Field(form, "policy"),
            Owner = Field(form, "owner"),
            Run = Field(form, "run"),
            Host = Field(form, "host"),
            Questions = Field(form, "questions"),
            Calls = Field(form, "calls"),
        };

    public KeyBody ToBody(DateTimeOffset now) => new(
        Name, Roles, GroupsField.Names(Groups),
        LifetimeDays is { } days ? now.AddDays(days) : null)
    {
        Agent = string.Concat(Owner, Run, Host, Questions, Calls).Length == 0
            ? null
            : new AgentProfile(Owner.Length == 0 ? null : PersonField.Principal(Owner))
            {
                Run = TextOf(Run),
                Host = TextOf(Host),
                QuestionsPerHour = NumberOf(Questions),
                CallsPerHour = NumberOf(Calls),
            },
    };

    private static string Field(IFormCollection form, string name) => form[name].ToString().Trim();

    private static string? TextOf(string typed) => typed.Length == 0 ? null : typed;

    /// <summary>A text that is no number is refused like one that is out of range.</summary>
    private static int? NumberOf(string typed) => typed.Length == 0 ? null : int.TryParse(typed, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : -1;
}
