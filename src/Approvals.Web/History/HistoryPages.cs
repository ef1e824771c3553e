using Approvals.Api.Reading;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Reading;
using Approvals.Domain.Preferences;
using Approvals.Http.Errors;
using Approvals.Http.Queries;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.History;

/// <summary>The history page: decided approvals, and the same list as a CSV file.</summary>
internal static class HistoryPages
{
    public const int PageSize = 50;

    public static void MapHistory(this RouteGroupBuilder pages)
    {
        pages.MapGet("/history", Show);
        pages.MapGet("/history.csv", Export);
    }

    private static async Task<IResult> Show(HttpContext context, IApprovalReader reader, NamedPolicyService policies, TimeProvider time)
    {
        var zone = await ReaderTimeZone.FindAsync(context);
        var view = HistoryView.Read(context.Request, PageSize, zone ?? NamedTimeZone.Utc);
        if (NamedRows.Ids(context.Request) is { } ids)
        {
            var (person, aborted) = (context.Person(), context.RequestAborted);
            return Page.Of<NamedHistory>(await NamedRows.ReadAsync(
                reader, person, ids, () => reader.HistoryAsync(person, view.Filter with { Only = ids }, aborted), time.GetUtcNow(), aborted));
        }

        var digest = Cursor.DigestOf("past", (view with { Cursor = null }).Address());
        PageKey? after = null;
        try
        {
            after = Cursor.Read(view.Cursor, digest);
        }
        catch (ProblemException)
        {
            view = view.FromTheStart();
        }

        var found = await reader.HistoryAsync(context.Person(), view.Filter with { After = after }, context.RequestAborted);
        var next = found.Next is { } end ? (view with { Cursor = Cursor.Write(digest, end) }).Address() : null;
        return Page.Of<HistoryPage>(new HistoryModel(view, found)
        {
            Next = next,
            Now = time.GetUtcNow(),
            IsZoneKnown = zone is not null,
            Today = DateOnly.FromDateTime(LocalTime.ToLocalTime(time.GetUtcNow(), zone ?? NamedTimeZone.Utc)),
            Policies = (await Part.TryAsync(policies.KnownToAsync(context.Person(), found.Items))).Value ?? [],
        });
    }

    private static async Task<IResult> Export(HttpContext context, IApprovalReader reader)
    {
        var query = await HistoryQuery.BindAsync(context);
        return new CsvAnswer(reader, context.Person(), query.Filter);
    }
}
