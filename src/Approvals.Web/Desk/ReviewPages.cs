using Approvals.Application.Notifications;
using Approvals.Web.ArtifactReview;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;
using Approvals.Web.Review;

namespace Approvals.Web.Desk;

/// <summary>The page of one approval, and the same page with the question before an action.</summary>
internal static class ReviewPages
{
    public static void MapReview(this RouteGroupBuilder pages)
    {
        pages.MapGet("/approvals/{id}", Show).WithCheckedResult();
        pages.MapGet("/approvals/{id}/review", ShowReviewView);
        pages.MapGet("/approvals/{id}/{action}", ShowQuestion);
        pages.MapChangeRequests();
        var forms = pages.MapForms();
        forms.MapPost("/approvals/{id}/read", MarkRead);
        forms.MapPost("/approvals/{id}/{action}", ReviewForms.Submit);
    }

    private static async Task<IResult> Show(HttpContext context, ReviewReader reader, DeskReader desk)
    {
        var approval = await reader.FindAsync(context);
        return approval is null
            ? Page.Of<ErrorPage>(ErrorModel.NoApproval, StatusCodes.Status404NotFound)
            : await desk.ShowAsync(context, reader.ReadAsync(context, approval, ActionText.MessageAfter(context.Request.Query["done"], approval, context.Person())));
    }

    /// <summary>The same page without the queue, and with its artifacts at full width.</summary>
    private static async Task<IResult> ShowReviewView(HttpContext context, ReviewReader reader)
    {
        if (await reader.FindAsync(context) is not { } approval)
            return Page.Of<ErrorPage>(ErrorModel.NoApproval, StatusCodes.Status404NotFound);
        var request = await reader.ReadAsync(context, approval, last: null);
        var query = ReviewQuery.Of(context.Request.Query);
        return Page.Of<DeskPage>(new DeskModel(Queue: null) { Request = request with { IsReviewView = true, ReviewQuery = query } });
    }

    /// <summary>Shows what an action would lead to. This request changes nothing; the form on the page does.</summary>
    private static async Task<IResult> ShowQuestion(HttpContext context, string action, ReviewReader reader, DeskReader desk)
    {
        if (ActionText.Find(action) is not { IsConfirmed: true } text || await reader.FindAsync(context) is not { } approval)
            return Page.Of<ErrorPage>(ErrorModel.NoApproval, StatusCodes.Status404NotFound);
        return await desk.ShowAsync(context, reader.AskAsync(context, approval, text));
    }

    /// <summary>
    /// For the script of the desk, after it has shown a request. Opening a page marks nothing, because browsers and mail scanners open pages by themselves.
    /// </summary>
    private static async Task<IResult> MarkRead(HttpContext context, ReviewReader reader, INotificationStore notifications)
    {
        if (await reader.FindAsync(context) is not { } approval)
            return Results.NotFound();
        await notifications.MarkReadOfAsync(context.Person(), approval.Id, context.RequestAborted);
        return Results.Json(new UnreadNotifications(await notifications.CountUnreadAsync(context.Person(), context.RequestAborted)));
    }

    private sealed record UnreadNotifications(long Unread);
}
