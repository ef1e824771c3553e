using Approvals.Api.PersonalData;
using Approvals.Application.Accounts;
using Approvals.Application.Timers;
using Approvals.Application.TwoPerson;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Errors;
using Approvals.Web.Accounts;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Keys;
using Approvals.Web.PersonalData;
using Approvals.Web.Rendering;
using Approvals.Web.Review;

namespace Approvals.Web.TwoPerson;

/// <summary>The Apply button of an administration request, and an erasure's result. A secret is shown on its usual page.</summary>
internal static class ApplyPages
{
    public static void MapApplyPages(this RouteGroupBuilder pages)
    {
        var operators = pages.For(Roles.Operator, "operator");
        operators.MapGet("/approvals/{id}/erasure", ShowErasure);
        operators.MapForms().MapPost("/approvals/{id}/apply", Apply);
    }

    private static async Task<IResult> ShowErasure(
        HttpContext context, ReviewReader reader, IProposalStore store, AppliedErasures erasures, DatabaseClock clock)
    {
        if (await reader.FindAsync(context) is not { } proposal
            || await store.FindAsync(proposal.Id, context.RequestAborted) is not { } state
            || await erasures.FindAsync(proposal, context.RequestAborted) is not { } erasure)
            return Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound);
        return Page.Of<ErasureResultPage>(new ErasureResultModel($"/approvals/{proposal.Id}", erasure)
        {
            IsRunning = state.AppliesItself,
            CanRepeat = state.IsProposer(proposal, context.Person()) && clock.StatusOf(proposal) == EffectiveStatus.Approved,
        });
    }

    private static async Task<IResult> Apply(
        HttpContext context, string id, ProposalApplier applier, IProposalStore store, RecentLinks recent)
    {
        if (!Guid.TryParseExact(id, "D", out var approvalId))
            return Page.Of<ErrorPage>(ErrorModel.NoApproval, StatusCodes.Status404NotFound);
        var requestPath = $"/approvals/{approvalId}";
        try
        {
            switch (await applier.ApplyAsync(approvalId, context.Person(), context.RequestAborted))
            {
                case AppliedChange.KeyCreated key:
                    return await KeyPages.ShowCreatedAsync(context, key.Created, warnings: []);
                case AppliedChange.LinkIssued { Link: var link }:
                    recent.Remember(context, link);
                    return new SeeOther(AccountText.PathToLink(link.Invitation.Name!));
                case AppliedChange.LinkEmailed emailed:
                    return AccountPages.Done(emailed.Invitation.Name!, "emailed");
                case AppliedChange.PersonErased { Erasure.Next: null }:
                    return new SeeOther(requestPath + "/erasure");
                case AppliedChange.PersonErased erased:
                    var report = new PersonRequest(erased.Person, null).ViewOf(erased.Erasure);
                    var model = new PeopleModel(erased.Person.Name) { Reason = erased.Reason, Erasure = report };
                    return await PersonalDataPages.ShowAsync(context, model);
                default:
                    return await store.FindAsync(approvalId, context.RequestAborted) is { AppliedAt: not null }
                        ? new SeeOther(requestPath)
                        : Page.Of<ErrorPage>(new ErrorModel(null, "This change is already in effect", "There is nothing left to apply."));
            }
        }
        catch (AccountMailException failure)
        {
            var status = ErrorKind.EmailFailed.Status;
            var advice = $"The link was revoked. Fix the problem, then propose the change again. Reason: {failure.Message}";
            return Page.Of<ErrorPage>(new ErrorModel(status, ErrorKind.EmailFailed.Title, advice), status);
        }
    }
}
