using Approvals.Application.Commands;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Protection;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Requests;
using Approvals.Http.Addresses;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.ChangeRequests;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;
using Approvals.Web.Review;

namespace Approvals.Web.Desk;

/// <summary>The page on which an approver requests changes. Its fields need more room than the decision bar has.</summary>
internal static class ChangeRequestPages
{
    private const string Route = "/approvals/{id}" + ChangeRequestModel.Segment;

    public static void MapChangeRequests(this RouteGroupBuilder pages)
    {
        pages.MapGet(Route, Show);
        pages.MapForms().MapPost(Route, Submit);
    }

    private static async Task<IResult> Show(HttpContext context, ReviewReader reader, DeskReader desk)
    {
        if (await reader.FindAsync(context) is not { } approval)
            return Page.Of<ErrorPage>(ErrorModel.NoApproval, StatusCodes.Status404NotFound);
        var action = ActionOf(approval, context, reader);
        if (action.IsOpen)
            return Page.Of<ChangeRequestPage>(new ChangeRequestModel(approval, await FormOfAsync(context, approval)));
        var why = await WhyNotAsync(context, action, approval) is { } text ? new ReviewModel.Outcome(text, IsFault: true) : null;
        return await desk.ShowAsync(context, reader.ReadAsync(context, approval, why));
    }

    private static async Task<IResult> Submit(HttpContext context, ReviewReader reader, ApprovalCommandService approvals)
    {
        var fields = await BodyReader.ReadFormAsync(context);
        if (await reader.FindAsync(context) is not { } approval)
            return Page.Of<ErrorPage>(ErrorModel.NoApproval, StatusCodes.Status404NotFound);
        var form = (await FormOfAsync(context, approval)).Read(fields);
        var model = new ChangeRequestModel(approval, form);
        // The button in the decision bar only opens the form.
        if (!new ReviewForm(fields).IsConfirmed)
        {
            var action = ActionOf(approval, context, reader);
            var fault = await WhyNotAsync(context, action, approval);
            return Page.Of<ChangeRequestPage>(model with { CanSend = action.IsOpen, Fault = fault });
        }

        var body = form.ToBody();
        var errors = new ValidationErrors();
        body.Check(errors);
        if (errors.Any || form.Fields.Any(field => field.Error is not null))
            return Invalid(model, errors.ToErrors());

        var command = body.CommandOf(context.Person()) with { Revision = form.Revision };
        var result = await approvals.SendAsync(approval.Id, command, context.RequestAborted);
        if (result.Refusal is { } refusal)
            return await RefuseAsync(model, refusal, context, reader);
        var back = ListOrigin.Of(context)?.Query ?? QueryString.Empty;
        return new SeeOther(model.RequestAddress + QueryString.Create("done", "reject").Add(back));
    }

    private static async Task<ChangeForm> FormOfAsync(HttpContext context, Approval approval)
    {
        NamedPolicy? policy = null;
        if (approval.Request.Policy is { } used)
        {
            var policies = context.RequestServices.GetRequiredService<NamedPolicyService>();
            policy = await policies.FindVersionAsync(used.Name, used.Version, context.RequestAborted);
        }

        return ChangeForm.Of(approval.Request, policy?.FormFields() ?? [], context.RequestAborted);
    }

    private static async Task<string?> WhyNotAsync(HttpContext context, AvailableAction action, Approval approval) =>
        action.Refusal is { } refusal ? await RefusalText.OfAsync(context, refusal, approval) : null;

    private static AvailableAction ActionOf(Approval approval, HttpContext context, ReviewReader reader) =>
        AvailableActions.Of(approval, context.Person(), reader.Now).RequestChanges;

    private static async Task<IResult> RefuseAsync(ChangeRequestModel model, Refusal refusal, HttpContext context, ReviewReader reader)
    {
        if (refusal.Code == RefusalCode.SignInRequired)
            throw new SignInRequiredException(refusal);
        if (refusal.Errors is { } errors)
            return Invalid(model, errors);
        var current = await reader.FindAsync(context) ?? model.Approval;
        var fault = await RefusalText.OfAsync(context, refusal, current);
        var refused = model with { Approval = current, CanSend = ActionOf(current, context, reader).IsOpen, Fault = fault };
        return Page.Of<ChangeRequestPage>(refused, Problems.Of(refusal, current).Status);
    }

    private static IResult Invalid(ChangeRequestModel model, IReadOnlyDictionary<string, string[]> errors)
    {
        var fault = errors.TryGetValue("suggestion", out var messages)
            ? $"The edited values can't be sent. {string.Join(' ', messages)}"
            : "Check the highlighted fields.";
        var feedbackError = errors.GetValueOrDefault("reason")?.FirstOrDefault();
        var invalid = model with { Fault = fault, FeedbackError = feedbackError };
        return Page.Of<ChangeRequestPage>(invalid, StatusCodes.Status422UnprocessableEntity);
    }
}
