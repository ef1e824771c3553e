using System.Text.Json.Nodes;
using Approvals.Application.Announcements;
using Approvals.Application.Audit;
using Approvals.Channels.Formatting;
using Approvals.Common.Text;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;

namespace Approvals.Channels.Announcements;

/// <summary>The text of an announcement.</summary>
public static class AnnouncementText
{
    /// <summary>The page on which an approver reads the announcement. Most approvers cannot open the policy itself.</summary>
    public const string Path = "/notifications#policy-changes";

    private const int MaxLine = 300;

    public static string Headline(Announcement announcement) =>
        $"{ShownNames.Alone.Text(announcement.Actor)} {Action(announcement)} {Subject(announcement)}";

    /// <summary>What the actor did, such as "changed the policy".</summary>
    public static string Action(Announcement announcement) =>
        announcement is Announcement.PolicyChanged changed ? $"{changed.Policy.Verb} the policy" : "deactivated the account of";

    /// <summary>The name of the policy or user.</summary>
    public static string Subject(Announcement announcement) => announcement is Announcement.PolicyChanged changed
        ? changed.Policy.After.Name
        : ShownNames.Alone.Text(((Announcement.Deactivated)announcement).User);

    public static IReadOnlyList<string> Lines(Announcement announcement) => announcement is Announcement.PolicyChanged changed
        ?
        [
            .. changed.Policy.Changes().Select(Line),
            "You're receiving this because you are or were an approver under this policy.",
        ]
        : ["You're receiving this because you are or were an admin approver, and a deactivation needs no approval."];

    /// <summary>One line for each value that changed within a field, as in the administration log.</summary>
    public static IReadOnlyList<string> ChangedValues(PolicyFieldChange change)
    {
        var values = AdminFieldChange.Between(StateOf(change.Field, change.Before), StateOf(change.Field, change.After));
        // A new item would otherwise list every optional field that it does not use.
        if (values.Any(value => value.HasValue()))
            values = [.. values.Where(value => value.HasValue())];
        var lines = values.Select(value => $"{Credentials.Mask(value.Field)}: {Mask(value, value.Before)} → {Mask(value, value.After)}");
        return [.. lines.Select(line => SafeText.Line(line))];
    }

    /// <summary>A long change is named but not shortened, because its two values could then look equal.</summary>
    private static string Line(PolicyFieldChange change)
    {
        var line = string.Join("; ", ChangedValues(change));
        return line.Length <= MaxLine ? line : $"{change.Field}: changed (too long to show here)";
    }

    /// <summary>Some credentials are recognized only by the name in front of them.</summary>
    private static string Mask(AdminFieldChange change, string value)
    {
        var name = change.Field + ": ";
        var masked = Credentials.Mask(name + value);
        return masked.StartsWith(name, StringComparison.Ordinal) ? masked[name.Length..] : masked;
    }

    private static JsonObject? StateOf(string field, string? json) => json switch
    {
        null => null,
        "true" => new JsonObject { [field] = "Yes" },
        "false" => new JsonObject { [field] = "No" },
        _ => new JsonObject { [field] = JsonNode.Parse(json) },
    };
}
