using Approvals.Domain.Creation;
using Approvals.Domain.Inputs;
using Approvals.Domain.Policy;
using Approvals.Domain.Requests;

namespace Approvals.Domain.NamedPolicies.Fields;

/// <summary>Compares the terms that a requester sent with the terms of the policy. An omitted field never differs.</summary>
/// <param name="Held">The validated terms of the policy, with their defaults.</param>
/// <param name="Errors">Receives the errors of sent fields that cannot be read.</param>
internal sealed record SentTerms(PolicyDocument Policy, CreateApprovalRequest Sent, ApprovalRequest Held, ValidationErrors Errors)
{
    private readonly IReadOnlyList<Stage> sentStages = PolicySpecReader.Stages(Errors, Sent);

    /// <summary>The short form expresses one rule, so it can only repeat a policy that has one. Null for any other policy.</summary>
    public Rule? OnlyRule => Held.Stages is [{ Rules: [{ When: null, Fallback: null } rule], When: null }] ? rule : null;

    public bool HasOtherStages() => Sent.Stages is not null && ComparableText.Of(sentStages) != ComparableText.Of(Held.Stages);

    public bool HasOtherApprovers()
    {
        if (Sent.Approvers is null)
            return false;
        var asked = sentStages is [{ Rules: [var first, ..] }, ..] ? first.From : null;
        return ComparableText.Of(asked) != ComparableText.Of(OnlyRule?.From);
    }

    public bool HasOtherTimeout()
    {
        if (Sent.TimeoutMs.IsDefault)
            return false;
        long? timeout = Sent.TimeoutMs.IsNever ? null : Sent.TimeoutMs.Milliseconds;
        return timeout != Held.TimeoutMs;
    }

    public bool HasOtherTimeoutAction()
    {
        if (Sent.TimeoutAction is null)
            return false;
        var action = EnumParser.Read(Errors, "timeoutAction", Sent.TimeoutAction, EnumParser.TimeoutActions, TimeoutAction.Reject);
        // Clients without escalation always send "reject", which is what happens after the last level.
        if (action == TimeoutAction.Reject && Held.TimeoutAction == TimeoutAction.Escalate)
            return false;
        return action != Held.TimeoutAction;
    }

    public bool HasOtherEscalation() =>
        Sent.Escalation is not null && ComparableText.Of(TimingSpecReader.Levels(Errors, Sent)) != ComparableText.Of(Held.Escalation);

    public bool HasOtherAutoReject()
    {
        if (Sent.AutoReject is null)
            return false;
        return Sent.AutoReject.Count != (Held.AutoReject?.Count ?? 0)
            || ComparableText.Of(ConditionSpecReader.AutoReject(Sent)) != ComparableText.Of(Held.AutoReject);
    }

    public bool HasOtherInputs() =>
        Sent.Inputs is not null && ComparableText.Of(InputSpecReader.Read(Errors, Sent.Inputs)) != ComparableText.Of(Held.Inputs);

    public bool HasOtherAllowance() =>
        Sent.Allowance is not null && AllowanceSpecReader.Read(Errors, Sent.Allowance)?.IsSameAs(Held.Allowance) == false;

    public bool HasOtherHighlights()
    {
        if (Policy.Highlights is null || Sent.Highlights is null)
            return false;
        return !HighlightSpecReader.Read(Errors, Sent.Highlights).SequenceEqual(Held.Highlights ?? []);
    }
}
