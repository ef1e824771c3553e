using Approvals.Channels.Formatting;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Domain.Text;

namespace Approvals.Channels.PolicyNotices;

/// <summary>The text of a notice of a policy change.</summary>
public static class PolicyNoticeText
{
    /// <summary>The page on which an approver reads the notice. Most approvers cannot open the policy itself.</summary>
    public const string Path = "/notifications#policy-changes";

    private const int MaxLine = 300;

    public static string Headline(PolicyNotice notice) =>
        $"{ShownNames.Alone.Text(notice.After.UpdatedBy)} {notice.Verb} the policy {notice.After.Name}";

    /// <summary>A long change is named but not shortened, because its two values could then look equal.</summary>
    public static IReadOnlyList<string> Lines(PolicyNotice notice) =>
    [
        .. notice.Changes().Select(change =>
            Line(change) is { Length: <= MaxLine } line ? line : $"{change.Field}: changed (too long to show here)"),
        "You're receiving this because you are or were an approver under this policy.",
    ];

    public static string Line(PolicyFieldChange change) => $"{change.Field}: {ValueOf(change.Before)} → {ValueOf(change.After)}";

    private static string ValueOf(string? json) => json is null ? "(not set)" : SafeText.Line(Credentials.Mask(json));
}
