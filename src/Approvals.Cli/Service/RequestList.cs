using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Client.Contracts;
using Approvals.Client.Transport;

namespace Approvals.Cli.Service;

/// <summary>Pending or decided requests, joined from as many pages as a limit needs.</summary>
internal sealed class RequestList(JsonObject json)
{
    public const string PendingPath = "api/approvals/pending";
    public const string HistoryPath = "api/approvals/history";

    private const int LargestPage = 200;
    private const string Warnings = "warnings";

    public JsonObject Json { get; } = json;

    public ApprovalPage Page { get; } = SupportedServer.Require(json.Deserialize(AnswerJson.Default.ApprovalPage)!);

    public bool IsEmpty => Page is { Items: [], Unreadable: null or [] };

    public bool HasWarning(Approval approval) => Json[Warnings]?[approval.Id.ToString()] is not null;

    /// <param name="query">Creates the path of the list with its filters.</param>
    public static async Task<RequestList> ReadAsync(
        ServiceApi api, Func<Query> query, int limit, string? cursor, bool withWarnings, CancellationToken cancellationToken)
    {
        var warnings = withWarnings ? "true" : null;
        var (missing, next) = (limit, cursor);
        JsonObject? found = null;
        do
        {
            var path = query().Add("limit", Math.Min(missing, LargestPage)).Add("cursor", next).Add(Warnings, warnings);
            var page = await api.GetAsync(path.ToString(), AnswerJson.Default.JsonObject, cancellationToken);
            missing -= page["items"]!.AsArray().Count;
            next = (string?)page["nextCursor"];
            found = found is null ? page : Join(found, page);
        }
        while (next is not null && missing > 0);
        return new RequestList(found);
    }

    /// <summary>Extends arrays and objects with those of the next page, and replaces other values.</summary>
    private static JsonObject Join(JsonObject found, JsonObject next)
    {
        foreach (var (name, value) in next)
        {
            switch (found[name], value)
            {
                case (JsonArray list, JsonArray more):
                    foreach (var item in more)
                        list.Add(item?.DeepClone());
                    break;
                case (JsonObject members, JsonObject more):
                    Join(members, more);
                    break;
                default:
                    found[name] = value?.DeepClone();
                    break;
            }
        }

        return found;
    }
}
