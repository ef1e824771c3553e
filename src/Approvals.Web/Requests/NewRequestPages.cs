using Approvals.Application.Creation;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Principals;
using Approvals.Facts.Summary;
using Approvals.Http.Addresses;
using Approvals.Http.Answers;
using Approvals.Http.Binding;
using Approvals.Http.Errors;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Requests;

/// <summary>The page on which a user creates a request under a policy.</summary>
internal static class NewRequestPages
{
    private const string Address = "/approvals/new";

    public static void MapNewRequest(this RouteGroupBuilder pages)
    {
        var requesters = pages.For(Roles.Requester, "requester");
        requesters.MapGet(Address, Show);
        requesters.MapForms().MapPost(Address, Submit);
    }

    private static async Task<IResult> Show(HttpContext context, NamedPolicyService policies, IApprovalReader reader)
    {
        var query = context.Request.Query;
        var current = await policies.CurrentAsync();
        var available = current.For(context.Person()).ToList();
        var earlier = Guid.TryParseExact(query["from"], "D", out var id) ? await reader.FindAsync(id, context.Person(), context.RequestAborted) : null;
        if (query.ContainsKey("from") && earlier is null)
            return Page.Of<ErrorPage>(ErrorModel.NoApproval, StatusCodes.Status404NotFound);
        var name = earlier?.Request.Policy?.Name ?? query["policy"].FirstOrDefault();
        if ((name is null && available is [var only] ? only : available.Find(policy => policy.Name == name)) is not { } chosen)
            return Page.Of<NewRequestPage>(ChoiceOf(current, context.Person(), name));
        var form = earlier is null ? RequestForm.Empty(chosen) : RequestForm.Like(chosen, earlier);
        await ReaderTimeZone.FindAsync(context);
        var dropped = form.Values.Keys.Except(form.Fields.Select(field => field.Name), StringComparer.Ordinal).Count();
        return Page.Of<NewRequestPage>(new NewRequestModel(available, form)
        {
            Banner = dropped == 0 ? null : $"The form has no field for {dropped} of the earlier request's values. They will not be sent.",
            Restriction = available.Count == 1 ? current.RestrictionOf(context.Person()) : null,
            EarlierReason = ReasonTimes.Format(earlier, (earlier as Approval.Decided)?.Decision.Reason, context.Moment),
            RequestedChanges = earlier is null ? null : ChangeSummary.Of(earlier),
        });
    }

    /// <summary>Creates the request only if the user has seen the preview of exactly these values and this policy version.</summary>
    private static async Task<IResult> Submit(HttpContext context, NamedPolicyService policies, CreatePreviewService previews, CreateApprovalHandler creates)
    {
        var fields = await BodyReader.ReadFormAsync(context);
        var caller = context.Person();
        var current = await policies.CurrentAsync();
        var available = current.For(caller).ToList();
        if (available.Find(policy => policy.Name == fields["policy"]) is not { } policy)
            return Page.Of<NewRequestPage>(ChoiceOf(current, caller, fields["policy"].ToString()), StatusCodes.Status404NotFound);
        var form = RequestForm.Read(policy, fields);
        var model = new NewRequestModel(available, form);
        if (form.Validate() is { Count: > 0 } errors)
            return Refuse(model, Refusal.Invalid(errors));
        if (fields["reviewed"] != form.Digest)
        {
            var (preview, refusal) = await previews.PreviewAsync(caller, form.ToDraft(), context.RequestAborted);
            var banner = fields.ContainsKey("reviewed") ? "The request or its policy changed. Check the result again before you submit." : null;
            return refusal is null ? Page.Of<NewRequestPage>(model with { Preview = preview, Banner = banner }) : Refuse(model, refusal);
        }

        var command = new CreateApprovalCommand(caller, form.ToDraft()) { Quota = new CreateQuota() };
        var result = await creates.SubmitAsync(command, new FormKey(fields, caller, "request", form.Digest), context.RequestAborted);
        return result.Refusal is null
            ? new SeeOther($"/approvals/{result.Approval!.Id}{MyRequestsPages.Back}")
            : Refuse(model, result.Refusal);
    }

    /// <param name="unavailable">The policy that the user asked for and cannot use; null if they have not chosen one.</param>
    private static NewRequestModel ChoiceOf(PolicySet policies, Caller caller, string? unavailable)
    {
        var model = new NewRequestModel([.. policies.For(caller)], null);
        return unavailable is null
            ? model with { Restriction = policies.RestrictionOf(caller) }
            : model with { Banner = policies.WhyUnavailable(unavailable, caller) };
    }

    private static bool HasField(string name) =>
        name is "title" or "description" or "notBefore" || name.StartsWith("inputs.", StringComparison.Ordinal);

    private static IResult Refuse(NewRequestModel model, Refusal refusal)
    {
        var errors = refusal.Errors ?? model.Errors;
        var others = errors.Where(error => !HasField(error.Key)).SelectMany(error => error.Value);
        var summary = refusal.Code == RefusalCode.InvalidRequest ? "The request wasn't created." : refusal.Detail;
        return Page.Of<NewRequestPage>(model with { Fault = string.Join(' ', others.Prepend(summary)), Errors = errors }, Problems.Of(refusal, null).Status);
    }
}
