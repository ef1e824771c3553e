using Approvals.Application.Exports;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Reading;
using Approvals.Domain.Principals;
using Approvals.Http.Answers;
using Microsoft.Net.Http.Headers;

namespace Approvals.Api.Reading;

/// <summary>
/// Writes all approvals that the filter selects as CSV. It reads them page by page, so that an export neither fills the memory nor keeps a
/// transaction open.
/// </summary>
public sealed class CsvAnswer(IApprovalReader reader, Caller caller, HistoryFilter filter) : IResult
{
    public async Task ExecuteAsync(HttpContext httpContext)
    {
        // The first page is read before anything is sent, so that the client gets a problem document when the database is unavailable.
        var page = await ReadAsync(filter.After, httpContext.RequestAborted);
        var form = await FormColumnsAsync(httpContext, page);
        httpContext.Response.ContentType = Csv.ContentType;
        httpContext.Response.Headers.ContentDisposition = "attachment; filename=\"approvals.csv\"";
        await httpContext.Response.WriteAsync(Csv.ByteOrderMark + form.Header(), httpContext.RequestAborted);
        await WriteRowsAsync(httpContext, page, form);
        while (page.Next is { } next)
        {
            page = await ReadAsync(next, httpContext.RequestAborted);
            await WriteRowsAsync(httpContext, page, form);
        }
    }

    /// <summary>True when the client prefers CSV to JSON. A client that accepts everything gets JSON.</summary>
    public static bool IsWanted(HttpRequest request)
    {
        if (!MediaTypeHeaderValue.TryParseList(request.Headers.Accept.ToArray()!, out var accepted))
            return false;
        var (csv, json) = (Quality("text/csv"), Quality("application/json"));
        // Of two that are equally welcome, the one that the client names wins.
        return csv > json || (csv > 0 && csv.Equals(json) && Names("text/csv") && !Names("application/json"));

        bool Names(string type) => accepted.Any(range => range.MediaType.Equals(type, StringComparison.OrdinalIgnoreCase));

        // The most specific range that matches a type says its quality (RFC 9110, 12.5.1).
        double Quality(string type)
        {
            var wanted = new MediaTypeHeaderValue(type);
            return accepted.Where(range => wanted.IsSubsetOf(new MediaTypeHeaderValue(range.MediaType))).OrderBy(range => range.MatchesAllTypes ? 2 : range.MatchesAllSubTypes ? 1 : 0)
                .Select(range => range.Quality ?? 1).FirstOrDefault();
        }
    }

    private async Task WriteRowsAsync(HttpContext context, ApprovalList page, FormColumns form)
    {
        await foreach (var part in CommentedPages.ReadAsync(reader, page, context.RequestAborted))
            await context.Response.WriteAsync(Csv.Rows(part, context.DatabaseClock(), form), context.RequestAborted);
    }

    /// <summary>The columns reveal the policy's form, so the caller must be able to read the policy or one of its requests.</summary>
    private async Task<FormColumns> FormColumnsAsync(HttpContext context, ApprovalList firstPage)
    {
        if (filter.Policy is not { } name)
            return FormColumns.None;
        var policies = context.RequestServices.GetRequiredService<NamedPolicyService>();
        if (firstPage.Items.Count == 0)
            return new FormColumns(await policies.HistoryAsync(name, caller, context.RequestAborted));
        return new FormColumns(await policies.VersionsAsync(name, context.RequestAborted));
    }

    private Task<ApprovalList> ReadAsync(PageKey? after, CancellationToken cancellationToken) =>
        reader.HistoryAsync(caller, filter with { Limit = Lists.MaxLimit, After = after, IsBulk = true }, cancellationToken);
}
