using Approvals.Application.Access;
using Approvals.Application.Allowances;
using Approvals.Application.Deliveries;
using Approvals.Application.Keys;
using Approvals.Application.NamedPolicies;
using Approvals.Application.People;
using Approvals.Application.Reading;
using Approvals.Application.Review;
using Approvals.Application.Silence;
using Approvals.Application.Stranding;
using Approvals.Application.Timers;
using Approvals.Application.TwoPerson;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Facts.Sources;
using Approvals.Web.Components;
using Approvals.Web.Errors;
using Approvals.Web.Guards;
using Approvals.Web.Rendering;

namespace Approvals.Web.Review;

/// <summary>Reads everything that the page of one approval shows.</summary>
internal sealed class ReviewReader(
    IApprovalReader approvals, IEarlierApprovals earlier, IDeliveryLog deliveries, NameCheck check, PersonDirectory directory, AllowanceService allowances,
    StrandedRequests stranded, MinimumPolicy minimum, IProposalStore proposals, DatabaseClock clock, TimeProvider time,
    RequestNoticeReader notices, AccessCache access, DeadlineForecasts forecasts, NamedPolicyService policies, ShippedChangesReader changes)
{
    private const int MostReplaceable = 50;

    public DateTimeOffset Now => time.GetUtcNow();

    /// <summary>The approval that the address names; null when it does not exist or the caller may not see it.</summary>
    public async Task<Approval?> FindAsync(HttpContext context) =>
        Guid.TryParseExact(context.Request.RouteValues["id"] as string, "D", out var id) ? await approvals.FindAsync(id, context.Person(), context.RequestAborted) : null;

    public async Task<ReviewModel> ReadAsync(HttpContext context, Approval approval, ReviewModel.Outcome? last)
    {
        var journal = Part.TryAsync(CheckedJournal.ReadAsync(approvals, approval, context.RequestAborted));
        var before = Part.TryAsync(earlier.ApprovedBeforeAsync(approval, context.Person(), context.RequestAborted));
        var around = Part.TryAsync(notices.ReadAsync(approval, context.Person(), context.RequestAborted));
        var deliveryRecords = Part.TryAsync(deliveries.VisibleAsync(approval, context.Person(), context.RequestAborted));
        var unseen = approval.OwnDelegationFrom(context.Person())?.To is { } to && await check.IsUnknownUserAsync(to, context.RequestAborted) ? to : null;
        var shortages = await Part.TryAsync(stranded.FindAsync(context.Person(), [approval], context.RequestAborted));
        var shortage = shortages.Value?.GetValueOrDefault(approval.Id);
        var actions = AvailableActions.Of(minimum.RestrictOverrides(approval), context.Person(), Now);
        var warned = await Part.TryAsync(stranded.WithWarningAsync(approval, actions, context.RequestAborted));
        var notes = context.RequestServices.GetRequiredService<KeyCreatorNotes>();
        var note = actions.Approve.IsOpen ? await Part.TryAsync(notes.FindAsync(approval, context.Person(), context.RequestAborted)) : null;
        var view = clock.ViewOf(approval);
        return new ReviewModel
        {
            KeyNote = note?.Value,
            Approval = approval,
            View = view,
            Summary = clock.SummaryOf(approval),
            Caller = context.Person(),
            Actions = warned.Value ?? actions,
            Now = Now,
            Journal = await journal,
            Before = await before,
            Notices = await around,
            Changes = await ChangesOfAsync(approval, context),
            Forecast = await forecasts.FindAsync(approval, context.RequestAborted),
            Absences = access.GetOutOfOffice().AbsencesIn(approval, Now),
            Deliveries = await deliveryRecords,
            IsAllowanceOver = await Part.TryAsync(allowances.IsInForceAsync(approval, context.RequestAborted)) is { IsThere: true, Value: false },
            AllowanceToEnd = (await Part.TryAsync(AllowanceToEndAsync(approval, context))).Value,
            CanOpenOtherRun = await CanOpenOtherRunAsync(view, context),
            Proposal = approval.Request.Administration is null ? null : await ProposalOfAsync(approval, context),
            IsReviewView = Page.IsFragmentOfReviewView(context),
            CanRequestAgain = (await RepeatableRequests.FindAsync(policies, context.Person(), [approval])).Count > 0,
            Last = last,
            UnseenDelegate = unseen,
            Shortage = shortage,
            Replaceable = await ReplaceableAsync(approval, shortage, context),
        };
    }

    /// <summary>The page with the question before an action. When the action is no longer possible, the page has what was typed, to be copied.</summary>
    /// <param name="last">Why the last attempt had no effect; null at the first attempt.</param>
    /// <param name="form">The form that was sent; null when the page is opened.</param>
    public async Task<ReviewModel> AskAsync(HttpContext context, Approval approval, ActionText action, ReviewModel.Outcome? last = null, ReviewForm? form = null)
    {
        var model = await ReadAsync(context, approval, last);
        if (action.IsConfirmed && model.ActionOf(action) is { IsOpen: true })
            return model with { Asked = action, Typed = form?.Typed ?? model.Typed };

        var why = last;
        if (why is null && model.ActionOf(action)?.Refusal is { } refusal)
            why = new ReviewModel.Outcome(await RefusalText.OfAsync(context, refusal, approval), IsFault: true);
        return model with { Last = why is null ? null : why with { NotSent = form?.TypedText } };
    }

    /// <summary>Asks whether the name of the delegate is right; null when the service knows the person, or the name was confirmed.</summary>
    public async Task<ReviewModel.Outcome?> DoubtAsync(HttpContext context, ReviewForm form)
    {
        if (form.Delegate is not { } name || name == form.IsSureOf || !Principal.TryParse(PersonField.Principal(name), out var person) || !person.IsUser)
            return null;
        return await check.IsUnknownUserAsync(person, context.RequestAborted)
            ? new ReviewModel.Outcome($"No one has signed in as {person.Name}. If the name is correct, submit again.", IsFault: true) { AsksAboutName = true }
            : null;
    }

    /// <summary>If the other requests cannot be read, the page still shows the request's own commit.</summary>
    private async Task<ShippedChanges?> ChangesOfAsync(Approval approval, HttpContext context)
    {
        if (approval.Request.Source is null)
            return null;
        var read = await Part.TryAsync(changes.ReadAsync(approval, context.RequestAborted));
        return read.Value ?? new ShippedChanges(approval);
    }

    /// <summary>A restore keeps a group's starts, even if the backup lacks their requests.</summary>
    private async Task<bool> CanOpenOtherRunAsync(ApprovalView view, HttpContext context)
    {
        if (view.Status != ApprovalStatus.Approved || (view.SupersededBy ?? view.Running) is not { } other)
            return false;
        return (await Part.TryAsync(approvals.FindAsync(other, context.Person(), context.RequestAborted))).Value is not null;
    }

    private async Task<ProposalModel?> ProposalOfAsync(Approval approval, HttpContext context)
    {
        var (caller, aborted) = (context.Person(), context.RequestAborted);
        if (await proposals.FindAsync(approval.Id, aborted) is not { } state)
            return null;
        var quorum = context.RequestServices.GetRequiredService<AdminQuorum>();
        return new ProposalModel(state, state.IsProposer(approval, caller))
        {
            Target = state is { IsErasure: false, TargetId: { } id } ? await approvals.FindAsync(id, caller, aborted) : null,
            LacksApprovers = approval is Approval.Pending && approval.IsRequester(caller)
                && await quorum.IsLockedOutAsync(caller, without: null, aborted),
        };
    }

    private async Task<Guid?> AllowanceToEndAsync(Approval approval, HttpContext context)
    {
        if (approval is not Approval.Decided { Revocation: not null, Decision.Allowance: { } id })
            return null;
        var granting = await approvals.FindAsync(id, context.Person(), context.RequestAborted);
        if (granting is not Approval.Decided { Allowance.Left: > 0 })
            return null;
        var canEnd = AvailableActions.Of(granting, context.Person(), Now).EndAllowance.IsOpen;
        return canEnd && await allowances.IsInForceAsync(granting, context.RequestAborted) ? id : null;
    }

    /// <summary>The approvers who have left, for whoever may replace them: an operator, and the requester who chose the rules.</summary>
    private async Task<IReadOnlyList<Principal>> ReplaceableAsync(Approval approval, VoterShortage? shortage, HttpContext context)
    {
        var replaceable = new List<Principal>();
        var caller = context.Person();
        var restricted = minimum.RestrictOverrides(approval);
        var asOperator = restricted.LetsOperatorReplace(caller);
        var asRequester = approval.Request is { Policy: null, Administration: null } && approval.IsRequester(caller)
            && !(restricted.Request.ForbidsOverride && caller.Is(Roles.Operator));
        if (approval is not Approval.Pending || !(asOperator || asRequester))
            return replaceable;
        foreach (var name in QuorumProgress.Of(approval).WaitingOn.Where(name => name.IsUser).Take(MostReplaceable))
        {
            if ((await Part.TryAsync(directory.FindAsync(name, context.RequestAborted).AsTask())).Value is { } person && !person.Holds(name, approval.CreatedAt))
                replaceable.Add(name);
        }

        var unavailable = shortage?.Unavailable.Where(voter => voter.Reason == Unavailability.Left || asOperator);
        return [.. replaceable.Union(unavailable?.Select(voter => voter.Name) ?? [])];
    }
}
