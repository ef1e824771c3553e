using Approvals.Application.Commands;
using Approvals.Application.Protection;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Http.Addresses;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Offers;
using Approvals.Web.Rendering;
using Approvals.Web.Review;

namespace Approvals.Web.Desk;

/// <summary>Sends a form of the approval page as a command, and shows the result.</summary>
internal static class ReviewForms
{
    private const string Undone = "Nothing was done, because the request has changed since you opened this page.";

    public static async Task<IResult> Submit(HttpContext context, string action, ReviewReader reader, DeskReader desk, ApprovalCommandService approvals)
    {
        var form = new ReviewForm(await BodyReader.ReadFormAsync(context));
        var text = ActionText.Find(action == "decide" ? context.Request.Form["verdict"].ToString() : action);
        if (text is null || await reader.FindAsync(context) is not { } approval)
            return Page.Of<ErrorPage>(ErrorModel.NoApproval, StatusCodes.Status404NotFound);
        if (text.IsConfirmed && !form.IsConfirmed)
            return await AnswerAsync(approval, OtherQuestion(approval, form.Revision), StatusCodes.Status412PreconditionFailed);
        if (text.Key is "delegate" or "replace" && await reader.DoubtAsync(context, form) is { } doubt)
            return await AnswerAsync(approval, doubt, StatusCodes.Status422UnprocessableEntity);
        var errors = new ValidationErrors();
        if (form.Read(text, context.Person(), approval, errors) is not { } command)
            return await AnswerAsync(approval, new ReviewModel.Outcome("Check the highlighted fields.", IsFault: true) { Errors = errors.ToErrors() }, StatusCodes.Status422UnprocessableEntity);
        var back = ListOrigin.Of(context)?.Query ?? QueryString.Empty;
        var shown = SeenNotices.Read(context.Request.Form, approval);
        var result = await approvals.SendAsync(approval.Id, command, shown, context.RequestAborted);
        // A repeated command succeeds without a change, even if its first effect has been undone since.
        if (result is { Refusal: null, Changed: false, Approval: { } same } && !text.HoldsIn(same, context.Person()))
            return await AnswerAsync(approval, new ReviewModel.Outcome(Undone, IsFault: true), StatusCodes.Status409Conflict);
        if (result.Refusal is not { } refusal)
            return new SeeOther($"/approvals/{approval.Id}{QueryString.Create("done", text.Key).Add(back)}");
        if (refusal.Code == RefusalCode.SignInRequired)
            throw new SignInRequiredException(refusal);
        if (refusal == ShownNotices.Outdated)
            return await AnswerAsync(approval, new ReviewModel.Outcome(refusal.Detail, IsFault: true), StatusCodes.Status409Conflict);
        // Read again, because the page compares what it shows with the journal, and the state in a reply lacks the hash of its newest row.
        if (await reader.FindAsync(context) is not { } now)
            return Page.Of<ErrorPage>(ErrorModel.NoApproval, StatusCodes.Status404NotFound);
        var why = await RefusalText.OfAsync(context, refusal, now);
        var fault = new ReviewModel.Outcome(why, IsFault: true) { Errors = refusal.Errors ?? new Dictionary<string, string[]>(StringComparer.Ordinal) };
        return await AnswerAsync(now, fault, Problems.Of(refusal, now).Status);

        // The same page with the question and with what was typed.
        Task<IResult> AnswerAsync(Approval current, ReviewModel.Outcome? last, int status) =>
            desk.ShowAsync(context, reader.AskAsync(context, current, text, last, form), last is null ? StatusCodes.Status200OK : status);
    }

    /// <summary>The vote will name the present revision, so the page says when the person read it with another one.</summary>
    private static ReviewModel.Outcome? OtherQuestion(Approval approval, int? revision) => approval is Approval.Pending && revision is not null && revision != approval.Revision
        ? new ReviewModel.Outcome(RefusalText.Of(Refusal.OtherRevision(approval), approval), IsFault: true)
        : null;
}
