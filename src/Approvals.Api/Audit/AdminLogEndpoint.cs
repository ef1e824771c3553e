using System.Globalization;
using Approvals.Api.Reading;
using Approvals.Application.Audit;
using Approvals.Domain.Principals;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.OpenApi;
using Approvals.Http.Queries;
using Microsoft.AspNetCore.Mvc;

namespace Approvals.Api.Audit;

/// <summary>Lists the administration log.</summary>
internal static class AdminLogEndpoint
{
    public static void MapAdminLog(this RouteGroupBuilder api) =>
        api.MapGet("/audit/admin", List).RequireRole(Roles.Auditor | Roles.Operator, "auditor or operator").WithName("ListAdminLog")
            .WithSummary("Lists the administration log, newest first. Requires the auditor or operator role.")
            .WithQuery("from", "Includes only entries at or after this time.")
            .WithQuery("to", "Includes only entries before this time.")
            .WithQuery("actor", "Filters by the user or service that made the change.")
            .WithQuery("type", "Filters by type, such as key.created, or by its noun.")
            .WithQuery("limit", "The maximum number of items to return.")
            .WithQuery("cursor", "The nextCursor value from the previous page.");

    private static async Task<JsonAnswer<AdminEntryList>> List(HttpContext context, [FromServices] IAdminLogReader log)
    {
        var query = new QueryReader(context.Request);
        var (from, to) = query.Span();
        var filter = new AdminLogFilter(query.Number("limit", 1, Lists.MaxLimit, Lists.DefaultLimit))
        {
            From = from,
            To = to,
            Actor = query.Principal("actor"),
            Type = query.Text("type"),
            Before = query.Position("cursor"),
        };
        query.ThrowIfInvalid();
        var page = await log.ListAsync(filter, context.RequestAborted);
        return JsonAnswer.Of(new AdminEntryList([.. page.Rows.Select(AdminEntry.Of)], page.Next?.ToString(CultureInfo.InvariantCulture)));
    }
}
