using System.Text;
using Approvals.Api.Changes;
using Approvals.Application.Reading;
using Approvals.Application.Silence;
using Approvals.Application.Stranding;
using Approvals.Domain;
using Approvals.Http.Authentication.Embedding;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.Facts;
using Approvals.Web.Offers;
using Approvals.Web.Rendering;

namespace Approvals.Web.Embedding;

/// <summary>
/// The files and HTML fragments for other applications: a script, a style sheet, and the fragments that the script puts into its shadow roots.
/// </summary>
public static class EmbeddedPages
{
    private const int Shown = 50;

    public static void MapEmbedded(this IEndpointRouteBuilder app)
    {
        var embed = app.MapGroup("/embed").ExcludeFromDescription();
        embed.MapGet("/v1.js", () => new EmbeddedFile("v1.js", "text/javascript; charset=utf-8"));
        embed.MapGet("/v1.css", () => new EmbeddedFile("v1.css", "text/css; charset=utf-8", FactsStyle.For(":host")));
        var parts = embed.MapGroup("").RequireCaller().AddEndpointFilter(PagePosition.ReadAsync).AddEndpointFilter(ReaderTimeZone.ReadAsync);
        parts.MapGet("/cards/{id}", Card);
        parts.MapGet("/inbox", Inbox);
        parts.MapGet("/changes", Changes);
    }

    /// <summary>With a token for one approval the query parameter <c>of</c> must contain the id of that approval.</summary>
    private static Task<IResult> Changes(StreamRequest request, StreamPoll poll) => poll.AnswerAsync(request);

    private static async Task<IResult> Card(
        ReadRequest request, IApprovalReader reader, IEarlierApprovals earlier, StrandedRequests stranded, DeadlineForecasts forecasts,
        TimeProvider time)
    {
        if (await request.FindAsync(reader) is not { } approval)
            return Problems.NotFound;
        request.Context.Response.Headers.CacheControl = "no-store";
        // A token for one approval gives no access to another approval, so there is nothing to compare with.
        var isScoped = request.Context.Features.Get<EmbedScope>() is { ApprovalId: not null };
        var before = isScoped
            ? new Part<Approval?>(null, IsThere: true)
            : await Part.TryAsync(earlier.ApprovedBeforeAsync(approval, request.Caller, request.Context.RequestAborted));
        var facts = FactsModel.Of(approval, before, time.GetUtcNow(), request.Context.RequestAborted) with { HasPages = false };
        var shown = await ShownRequest.InFullAsync(request.Context, facts, isScoped ? null : request.Caller);
        var actions = AvailableActions.Of(approval, request.Caller, time.GetUtcNow());
        var warned = await stranded.WithWarningAsync(approval, actions, request.Context.RequestAborted);
        var forecast = await forecasts.FindAsync(approval, request.Context.RequestAborted);
        return Page.Of<EmbeddedCard>(new EmbeddedCardModel(approval, shown, warned, forecast));
    }

    private static async Task<IResult> Inbox(HttpContext context, IApprovalReader reader)
    {
        var filter = new PendingFilter { Mine = true, Sort = PendingSort.Deadline, Limit = Shown };
        var found = await reader.PendingAsync(context.GetRequiredCaller(), filter, context.RequestAborted);
        context.Response.Headers.CacheControl = "no-store";
        return Page.Of<EmbeddedInbox>(new EmbeddedInboxModel(found));
    }
}

/// <summary>A file that pages of any origin may load, because it contains no personal data.</summary>
/// <param name="start">A text before the content of the file.</param>
internal sealed class EmbeddedFile(string name, string mediaType, string start = "") : IResult
{
    public async Task ExecuteAsync(HttpContext httpContext)
    {
        var headers = httpContext.Response.Headers;
        headers.AccessControlAllowOrigin = "*";
        headers.CacheControl = "public, max-age=300";
        httpContext.Response.ContentType = mediaType;
        await using var stream = typeof(EmbeddedFile).Assembly.GetManifestResourceStream("embed/" + name)!;
        var first = Encoding.UTF8.GetBytes(start);
        httpContext.Response.ContentLength = first.Length + stream.Length;
        await httpContext.Response.Body.WriteAsync(first, httpContext.RequestAborted);
        await stream.CopyToAsync(httpContext.Response.Body, httpContext.RequestAborted);
    }
}
