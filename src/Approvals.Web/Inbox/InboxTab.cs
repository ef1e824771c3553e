namespace Approvals.Web.Inbox;

public enum InboxTab
{
    Mine,
    Asked,
    All,
}
