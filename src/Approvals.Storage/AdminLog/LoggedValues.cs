using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;

namespace Approvals.Storage.AdminLog;

/// <summary>Values that several kinds of administration log entries have in common.</summary>
internal static class LoggedValues
{
    /// <summary>Sorted, so that the order in a call does not affect its approval.</summary>
    public static JsonArray ListOf(IEnumerable<string> texts) => [.. texts.Order(StringComparer.Ordinal).Select(text => (JsonNode)text)];

    public static AdminChange Membership(string group, string member, bool isAdded) => isAdded
        ? new("group.member-added", group, null, new JsonObject { ["member"] = member })
        : new("group.member-removed", group, new JsonObject { ["member"] = member }, null);
}
