using Approvals.Domain.Agreement;
using Approvals.Domain.Holds;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;

namespace Approvals.Domain.Creation;

/// <summary>The rules for creating an approval.</summary>
internal static class CreateRules
{
    public static GuardResult Create(DecisionContext context, ApprovalCommand.Create command) =>
        command.Request.Administration is null ? CreateForRequester(context, command) : CreateForAdministration(context, command);

    /// <summary>The server creates it for an operator, so neither the requester role nor a minimum policy applies.</summary>
    private static GuardResult CreateForAdministration(DecisionContext context, ApprovalCommand.Create command) =>
        Guard.Replay(context, command)
        ?? Unused(context)
        ?? AdministrationTerms.MustNameApprovers(command.Request)
        ?? Begin(context, command with { Request = AdministrationTerms.Apply(command.Request), Allowance = null });

    private static GuardResult CreateForRequester(DecisionContext context, ApprovalCommand.Create command) =>
        Guard.MustHaveRole(command.Caller, Roles.Requester)
        ?? Guard.Replay(context, command)
        ?? Unused(context)
        ?? StartsWithinAYear(context, command.Request)
        ?? MeetsMinimumPolicy(command)
        ?? Begin(context, command);

    /// <summary>Ids are random, so an approval with this id means that this create was committed before.</summary>
    private static GuardResult? Unused(DecisionContext context) => context.Approval is null ? null : GuardResult.Done;

    private static GuardResult? StartsWithinAYear(DecisionContext context, ApprovalRequest request)
    {
        if (request.NotBefore is null || request.NotBefore <= context.Now.AddYears(1))
            return null;
        var errors = new ValidationErrors();
        errors.Add("notBefore", "Must be at most one year ahead.");
        return GuardResult.Refused(Refusal.Invalid(errors.ToErrors()));
    }

    private static GuardResult? MeetsMinimumPolicy(ApprovalCommand.Create command) => command.Minimum.Violation(command.Request) is { } violation
        ? GuardResult.Refused(RefusalCode.PolicyViolation, violation)
        : null;

    private static GuardResult Begin(DecisionContext context, ApprovalCommand.Create command)
    {
        var request = command.Request;
        var evaluation = AutomaticDecision.AutoApprovalOf(request);
        // The event records the result, so the state does not keep it.
        if (request.EvaluatedAutoApproval is not null)
            request = request with { EvaluatedAutoApproval = null };
        if (request.Workload is { AllClaims: not null } workload)
            request = request with { Workload = workload with { AllClaims = null } };
        var automatic = AutomaticDecision.Of(request, evaluation);
        if (automatic is null && request.Stages.Count == 0)
            return GuardResult.Refused(Refusal.Undecidable(request));
        DateTimeOffset? deadline = request.FirstDeadlineMs is { } timeout ? context.Now.AddMilliseconds(timeout) : null;
        if (request.WindowEnd < (deadline ?? DateTimeOffset.MaxValue))
            deadline = request.WindowEnd;
        var requested = new ApprovalEvent.Requested(context.Id, request, deadline, evaluation)
        {
            IsHiddenFromListedStarters = !request.AllowSelfApproval && request.OtherStarters?.Intersect(request.Listed()).Any() == true,
        };
        var result = context.Accept(command, command.Caller, requested);
        DecideAtCreation(context, automatic, command.Allowance);
        return result;
    }

    private static void DecideAtCreation(DecisionContext context, AutomaticDecision? automatic, AllowanceReference? allowance)
    {
        if (automatic?.Outcome == Outcome.Rejected)
        {
            context.Raise(ApprovalEvent.Decided.Rejection(Cause.Auto, []) with { Reason = automatic.Reason });
            return;
        }

        if (context.Pending.Request.WindowEnd is { } end && end <= context.Now)
        {
            context.Raise(ApprovalEvent.Decided.Rejection(Cause.Auto, []) with { Reason = HoldRules.WindowEnded(end) });
            return;
        }

        // Released hooks ask again after a timeout, so waiting for one would never end.
        if (HoldRules.WhyWaitIsTooShort(context) is { } reason)
        {
            context.Raise(ApprovalEvent.Decided.Rejection(Cause.Auto, []) with { Reason = reason, ReasonCode = ReasonCode.Frozen });
            return;
        }

        var defaults = AgreedInputs.DefaultsOf(context.Pending.Request);
        if (automatic is not null)
        {
            ApprovalRules.Approve(context, new ApprovalGrounds(Cause.Auto, []) { Inputs = defaults });
        }
        else if (allowance is not null && context.Pending.Request.NotBefore is null)
        {
            var grounds = new ApprovalGrounds(Cause.Allowance, allowance.By) { Allowance = allowance.Approval, Inputs = defaults };
            ApprovalRules.Approve(context, grounds);
        }
    }
}
