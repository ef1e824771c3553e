namespace Approvals.Web.Guide;

/// <summary>
/// The sections that a released client, server, API description or alert rule links to, and that have moved since. A browser does not send
/// the fragment of a URL, so the server cannot redirect it. The old page keeps a link with the old anchor, which app.js follows.
/// </summary>
internal static class MovedSections
{
    private static readonly (string Page, string Anchor, string Target)[] All =
    [
        ("artifacts", "approve-or-review", "display#approve-or-review"),
        ("audit", "event-types", "events#event-types"),
        ("backup", "incomplete-restores", "restore#incomplete-restores"),
        ("client", "embed-approvals-in-your-application", "samples-embed#embed-approvals-in-your-application"),
        ("client", "what-an-approval-covers", "workflow-rules#what-an-approval-covers"),
        ("integrations", "deploy-in-order", "one-at-a-time"),
        ("integrations", "start-the-action", "starting#start-the-action"),
        ("policies", "allowances", "allowances"),
        ("policies", "bind-requesters-to-a-policy", "policy-fields#bind-requesters-to-a-policy"),
        ("policies", "policy-warnings", "policy-fields#policy-warnings"),
        ("policies", "request-forms", "policy-fields#request-forms"),
        ("policies", "test-a-policy-with-examples", "policy-fields#test-a-policy-with-examples"),
        ("routing", "alternatives", "common-policies#accept-alternative-approvers"),
        ("routing", "fallback-approvers", "voting#fallbacks"),
        ("sign-in", "too-many-groups", "sso#too-many-groups"),
        ("troubleshooting", "a-certificate-ends", "troubleshooting#a-certificate-is-expiring"),
        ("troubleshooting", "a-clock-is-wrong", "troubleshooting#a-nodes-clock-is-out-of-sync"),
        ("troubleshooting", "a-node-is-down-or-starts-again-and-again", "troubleshooting#a-node-is-down-or-keeps-restarting"),
        ("troubleshooting", "a-transaction-stays-open", "troubleshooting#a-long-running-transaction-slows-the-database"),
        ("troubleshooting", "messages-do-not-arrive", "nobody-notified#notifications-are-not-delivered"),
        ("troubleshooting", "nodes-do-not-reach-each-other", "troubleshooting#nodes-cannot-reach-each-other"),
        ("troubleshooting", "notifications-are-not-delivered", "nobody-notified#notifications-are-not-delivered"),
        ("troubleshooting", "pages-do-not-update-by-themselves", "troubleshooting#pages-do-not-update-automatically"),
        ("troubleshooting", "requests-are-refused-with-503-or-429", "troubleshooting#the-api-returns-503-or-429"),
        ("troubleshooting", "the-database-does-not-answer", "troubleshooting#the-database-is-unavailable"),
    ];

    /// <summary>The former anchors of a page, each with its target: the name of a page and an optional fragment.</summary>
    public static IEnumerable<(string Anchor, string Target)> Of(string page) =>
        All.Where(section => section.Page == page).Select(section => (section.Anchor, section.Target));
}
