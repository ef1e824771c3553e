using Approvals.Application.Reading;
using Approvals.Facts.Offers;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.OpenApi;

namespace Approvals.Api.Reading;

/// <summary>Lists the approvals that the caller may read: the pending ones, and the decided ones.</summary>
internal static class ListEndpoints
{
    private const string Limit = "The maximum number of items to return, from 1 to 200. Defaults to 50. Pages are limited to about 2 MiB, so a page may have fewer items, but always at least one.";

    private const string Words = "Search terms. Each term matches the start of a word in the title, description, labels, requester, policy or highlighted values. Only the first 10 terms are used.";
    private const string Initiator = "Filters by the user who started the run.";
    private const string Own = "If true, returns only approvals that you created or initiated.";
    private const string Policy = "Filters by policy name.";
    private const string Result = "Filters by the result of the latest attempt. none selects every request without such a result.";

    public static void MapPending(this RouteGroupBuilder approvals) =>
        approvals.MapGet("/pending", Pending).WithName("ListPending")
            .WithSummary("Lists the pending approvals that you can read. Set mine=true to list only those awaiting your vote.")
            .WithQuery("mine", "If true, returns only approvals awaiting your vote.").WithQuery("q", Words)
            .WithQuery("own", Own).WithQuery("warnings", "If true, the response summarizes the warnings of each approval.")
            .WithQuery("priority", "Filters by priority.", Lists.Priorities.Keys).WithQuery("workflowId", "Filters by workflow ID.")
            .WithQuery("requester", "Filters by requester, such as service:ci.").WithQuery("initiator", Initiator).WithQuery("policy", Policy)
            .WithQuery("service", Lists.ServiceDescription).WithQuery("environment", Lists.EnvironmentDescription)
            .WithQuery("tag", "Filters by tag, in the format key:value. The key and the value can contain colons.")
            .WithQuery("sort", "The sort order. Defaults to deadline. Approvals without a deadline come last.", Lists.Sorts.Keys)
            .WithQuery("limit", Limit).WithQuery("cursor", "The nextCursor value from the previous page.");

    private static async Task<JsonAnswer<ApprovalPage>> Pending(PendingQuery query, IApprovalReader reader, HttpContext context)
    {
        var found = await reader.PendingAsync(context.GetRequiredCaller(), query.Filter, context.RequestAborted);
        var page = ApprovalPage.Of(found, query.Digest, context.DatabaseClock());
        return JsonAnswer.Of(query.IncludesWarnings ? page with { Warnings = WarningsOf(found, context.RequestAborted) } : page);
    }

    private static Dictionary<string, string> WarningsOf(ApprovalList found, CancellationToken cancellationToken)
    {
        var warnings = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var item in found.Items)
        {
            if (RequestWarnings.Of(item.Request, cancellationToken) is { } warning)
                warnings[item.Id.ToString()] = warning;
        }

        return warnings;
    }

    public static void MapHistory(this RouteGroupBuilder approvals) =>
        approvals.MapGet("/history", History).WithName("ListHistory")
            .WithSummary("Lists the decided approvals that you can read, ordered by decision time. Send Accept: text/csv to export all matches as CSV.")
            .Produces<ApprovalPage>().WithMetadata(new FurtherContent("200", "", "text/csv", null))
            .WithQuery("status", "Filters by outcome.", HistoryQuery.Statuses.Keys).WithQuery("from", "Returns only approvals decided at or after this time.")
            .WithQuery("to", "Returns only approvals decided before this time.")
            .WithQuery("effectiveStatus", "Filters by the status that holds now.", HistoryQuery.EffectiveStatuses.Keys)
            .WithQuery("requester", "Filters by requester, such as service:ci.").WithQuery("approver", "Filters by an approver who voted.")
            .WithQuery("initiator", Initiator).WithQuery("policy", Policy)
            .WithQuery("service", Lists.ServiceDescription).WithQuery("environment", Lists.EnvironmentDescription)
            .WithQuery("result", Result, HistoryQuery.Results.Keys)
            .WithQuery("cause", "Filters by the cause of the decision. superseded includes superseded approvals.", HistoryQuery.Causes.Keys)
            .WithQuery("changesRequested", "If true, returns only the rejections that request changes.")
            .WithQuery("automatic", Lists.AutomaticDescription).WithQuery("own", Own)
            .WithQuery("createdFrom", "Returns only approvals created at or after this time.").WithQuery("createdTo", "Returns only approvals created before this time.")
            .WithQuery("workflowId", "Filters by workflow ID.").WithQuery("tag", "Filters by tag, in the format key:value. The key and the value can contain colons.")
            .WithQuery("priority", "Filters by priority.", Lists.Priorities.Keys).WithQuery("q", Words)
            .WithQuery("sort", "The sort order. Defaults to newest.", Lists.HistorySorts.Keys)
            .WithQuery("limit", Limit).WithQuery("cursor", "The nextCursor value from the previous page.");

    private static async Task<IResult> History(HistoryQuery query, IApprovalReader reader, HttpContext context)
    {
        var (filter, caller) = (query.Filter, context.GetRequiredCaller());
        context.Response.Headers.Vary = "Accept";
        if (CsvAnswer.IsWanted(context.Request))
            return new CsvAnswer(reader, caller, filter);
        var found = await reader.HistoryAsync(caller, filter, context.RequestAborted);
        return JsonAnswer.Of(ApprovalPage.Of(found, query.Digest, context.DatabaseClock()));
    }
}
