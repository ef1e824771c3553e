using Approvals.Application.Audit;
using Approvals.Domain.Audit;
using Approvals.Facts.Summary;
using Approvals.Web.Components;

namespace Approvals.Web.Audit;

/// <summary>Describes the entries of the administration log in words.</summary>
internal static class AdminLogText
{
    private const string ErasedPerson = "an erased person";

    /// <summary>The nouns of the entry types, for the filter.</summary>
    public static (string Value, string Text)[] Nouns { get; } =
    [
        ("", "All"), ("policy", "Policies"), ("key", "API keys"), ("account", "Local accounts"), ("group", "Groups"),
        ("passkey", "Passkeys"), ("password", "Password changes"), ("freeze", "Freezes"), ("deployment", "Hidden deployments"),
        ("user", "SCIM users"), ("person", "Logins, sign-outs and erasures"), ("request", "Requests"), ("agent", "Agents"),
        ("settings", "Settings"), ("node", "Nodes"), ("delivery", "Deliveries"), ("database", "Restores"), ("session-key", "Session keys"),
    ];

    public static Sentence Of(AdminRow entry, AdminPayload? payload)
    {
        var subject = NameOf(entry.Subject);
        var member = NameOf(AdminRows.MemberOf(payload)?.Text);
        return entry.Type switch
        {
            "policy.created" => Sentence.Of($"Created the policy {subject}"),
            "policy.updated" => Sentence.Of($"Changed the policy {subject}"),
            "policy.deleted" => Sentence.Of($"Deleted the policy {subject}"),
            "key.created" => Sentence.Of($"Created an API key for {subject}"),
            "key.revoked" => Sentence.Of($"Revoked an API key of {subject}"),
            "session-key.discarded" => Sentence.Of($"Discarded the unreadable session key {subject}"),
            "agent.stopped" => Sentence.Of($"Stopped the agent {subject}"),
            "account.invited" => Sentence.Of($"Invited {subject}"),
            "account.reset" => Sentence.Of($"Created a reset link for {subject}"),
            "account.updated" => Sentence.Of($"Changed the account of {subject}"),
            "account.unlocked" => Sentence.Of($"Unlocked the account of {subject}"),
            "account.deactivated" => Sentence.Of($"Deactivated the account of {subject}"),
            "account.activated" => Sentence.Of($"Used a link to set the password of {subject}"),
            "account.merged" => Sentence.Of($"Merged the account of {subject} into an SSO or SCIM user"),
            "password.changed" => Sentence.Of($"Changed the password of {subject}"),
            "passkey.added" => Sentence.Of($"Added a passkey for {subject}"),
            "passkey.renamed" => Sentence.Of($"Renamed a passkey of {subject}"),
            "passkey.removed" when (int?)payload?.After?["passkeys"] == 0 => Sentence.Of($"Removed all passkeys of {subject}"),
            "passkey.removed" => Sentence.Of($"Removed a passkey of {subject}"),
            "group.updated" => Sentence.Of($"Changed the SCIM group {subject}"),
            "group.created" => Sentence.Of($"Created the group {subject}"),
            "group.deleted" => Sentence.Of($"Deleted the group {subject}"),
            "group.member-added" => Sentence.Of($"Added {member} to {subject}"),
            "group.member-removed" => Sentence.Of($"Removed {member} from {subject}"),
            "user.created" => Sentence.Of($"Provisioned {subject}"),
            "user.updated" => Sentence.Of($"Changed the SCIM user {subject}"),
            "user.deactivated" => Sentence.Of($"Deactivated {subject}"),
            "user.deleted" => Sentence.Of($"Deleted the SCIM user {subject}"),
            "person.updated" => Sentence.Of($"Changed the logins of {subject}"),
            "person.signed-out" => Sentence.Of($"Signed out {subject} everywhere"),
            AdminChain.ErasureType => Sentence.Plain("Erased a person's data"),
            "settings.changed" when entry.Subject == "settings:Approvals:Admin" && payload is { After: null } =>
                Sentence.Plain("Turned two-person administration off"),
            "settings.changed" when payload is { Before: null } => Sentence.Of($"Started with the {subject} settings"),
            "settings.changed" when payload is { After: null } => Sentence.Of($"Started without the {subject} settings"),
            "settings.changed" => Sentence.Of($"Changed the {subject} settings"),
            "deployment.hidden" => Sentence.Of($"Hid {subject} from the overview"),
            "deployment.unhidden" => Sentence.Of($"Restored {subject} to the overview"),
            "freeze.started" => Sentence.Plain("Created a freeze"),
            "freeze.lifted" => Sentence.Plain("Lifted a freeze"),
            "freeze.scheduled" => Sentence.Plain("Created a freeze schedule"),
            "freeze.schedule-removed" => Sentence.Plain("Removed a freeze schedule"),
            "request.exempted" => Sentence.Plain("Exempted a request from a freeze"),
            "request.overridden" => Sentence.Plain("Overrode a request"),
            "request.approver-replaced" => Sentence.Plain("Replaced an approver on a request"),
            "request.erased" => Sentence.Plain("Erased a request"),
            "database.reactivated" => Sentence.Plain("Returned to a retired database"),
            "database.restore-reviewed" => Sentence.Plain("Confirmed that the database has lost changes"),
            AdminChain.RestoreType when payload?.After?["detected"] is not null =>
                Sentence.Plain("Noticed that the database has lost changes"),
            AdminChain.RestoreType when payload?.After?["carriedOver"] is null => Sentence.Plain("Restored the database from a backup"),
            AdminChain.RestoreType => Sentence.Plain("Carried the restrictions over from the previous database"),
            "node.drained" => Sentence.Of($"Drained the node {subject}"),
            "delivery.retried" => OfRetry(payload),
            _ => Sentence.Of($"{entry.Type}: {subject}"),
        };
    }

    private static Sentence OfRetry(AdminPayload? payload)
    {
        var deliveries = DisplayText.Count((int?)payload?.After?["count"] ?? 1, "delivery", "deliveries");
        var channel = AdminRows.TextOf(payload?.After?["channel"]);
        return Sentence.Plain(channel is null ? $"Retried {deliveries}" : $"Retried {deliveries} ({ChannelText.Of(channel)})");
    }

    private static Sentence NameOf(string? subject) => AdminRows.PrincipalOf(subject) is { } principal
        ? Sentence.Of($"{principal}")
        : Sentence.Plain(subject?[(subject.IndexOf(':', StringComparison.Ordinal) + 1)..] ?? ErasedPerson);
}
