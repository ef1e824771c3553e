using Approvals.Domain.Principals;

namespace Approvals.Web.Layout;

/// <summary>One link in the main navigation.</summary>
/// <param name="Key">The value of <c>PageLayout.Active</c> on the link's pages.</param>
/// <param name="IsOnPhoneBar">True if a phone shows the link in its bottom bar. Its More menu has the others.</param>
internal sealed record NavigationLink(string Group, string Key, string Path, string Label, string Icon, bool IsOnPhoneBar = false)
{
    private const string Work = "Your work";
    private const string Reports = "Reports";
    private const string Administration = "Administration";

    /// <summary>The links that the caller's roles allow, in order.</summary>
    public static IEnumerable<NavigationLink> For(Caller caller)
    {
        var isApprover = caller.HasInbox;
        var isOperator = caller.Is(Roles.Operator);
        var readsAll = caller.ReadsEverything;
        (bool IsShown, NavigationLink Link)[] links =
        [
            (isApprover, new(Work, "inbox", "/", "Inbox", "inbox", IsOnPhoneBar: true)),
            (!isApprover && readsAll, new(Work, "inbox", "/?tab=all", "Pending", "inbox", IsOnPhoneBar: true)),
            (true, new(Work, "requests", "/requests", "My requests", "hand", IsOnPhoneBar: !readsAll)),
            (true, new(Work, "notifications", "/notifications", "Notifications", "bell", IsOnPhoneBar: true)),
            (caller.Is(Roles.Approver) || readsAll, new(Work, "allowances", "/allowances", "Allowances", "check")),
            (true, new(Reports, "history", "/history", "History", "history", IsOnPhoneBar: true)),
            (readsAll, new(Reports, "statistics", "/statistics", "Statistics", "chart", IsOnPhoneBar: true)),
            (readsAll, new(Reports, "audit", "/audit", "Audit", "document")),
            (readsAll, new(Administration, "policies", "/policies", "Policies", "shield")),
            (readsAll, new(Administration, "people", "/people", "People", "person")),
            (readsAll, new(Administration, "groups", "/groups", "Groups", "people")),
            (readsAll, new(Administration, "keys", "/keys", "API keys", "key")),
            (readsAll, new(Administration, "agents", "/agents", "Agents", "agent")),
            (isOperator, new(Administration, "deliveries", "/deliveries", "Deliveries", "send")),
            (isOperator, new(Administration, "cluster", "/cluster", "System status", "pulse")),
        ];
        return links.Where(link => link.IsShown).Select(link => link.Link);
    }
}
