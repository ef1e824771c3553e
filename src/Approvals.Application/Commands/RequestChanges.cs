using System.Text.Json.Nodes;
using Approvals.Application.AdminLog;
using Approvals.Application.Protection;
using Approvals.Domain;
using Approvals.Domain.Principals;

namespace Approvals.Application.Commands;

/// <summary>Describes an operator's override, replacement, exemption or erasure as a change to the rules.</summary>
internal static class RequestChanges
{
    public static ProtectedCall CallOf(Guid target, ApprovalCommand command) => command switch
    {
        ApprovalCommand.Override decide => new ProtectedCall.Override(target, decide.Outcome, decide.Reason, decide.Inputs),
        ApprovalCommand.Replace replace => new ProtectedCall.Replace(target, replace.From, replace.To, replace.Reason),
        ApprovalCommand.Exempt exempt => new ProtectedCall.Exempt(target, exempt.Reason),
        ApprovalCommand.Erase erase => new ProtectedCall.EraseRequest(target, erase.Reason),
        _ => throw new ArgumentOutOfRangeException(nameof(command)),
    };

    /// <summary>The change that admin approvers see. It omits the request's version, so that a vote or comment does not void it.</summary>
    public static AdminChange ToApprove(Approval target, ApprovalCommand command, DateTimeOffset now)
    {
        var (change, reason) = command switch
        {
            ApprovalCommand.Override decide => (Overridden(target.Id, decide.Outcome), decide.Reason),
            ApprovalCommand.Replace replace => (Replaced(target.Id, replace.From, replace.To), replace.Reason),
            ApprovalCommand.Exempt exempt =>
                (Exempted(target.Id, target.Freezes?.Covering(target, now).Select(freeze => freeze.Id) ?? []), exempt.Reason),
            ApprovalCommand.Erase erase => (Erased(target.Id), (string?)erase.Reason),
            _ => throw new ArgumentOutOfRangeException(nameof(command)),
        };
        change.Before!["title"] = target.Request.Title;
        change.After!["title"] = target.Request.Title;
        change.After["reason"] = reason;
        if (command is ApprovalCommand.Override { Inputs: { } inputs })
            change.After["inputs"] = JsonNode.Parse(inputs.Text);
        // A replacement can be undone. Replacing the approver again is then another change, which needs its own approval.
        var earlier = command is ApprovalCommand.Replace again ? target.Delegations.Count(made => made.From == again.From) : 0;
        if (earlier > 0)
            change.Before["earlierDelegations"] = earlier;
        return change;
    }

    /// <summary>The log entry of an event. It has no title or reason, because erasing the request must remove those texts.</summary>
    /// <returns>Null for an event that is not logged.</returns>
    public static AdminChange? ToLog(RecordedEvent recorded) => recorded.Event switch
    {
        ApprovalEvent.Decided { Cause: Cause.Override } decided => Overridden(recorded.ApprovalId, decided.Outcome),
        ApprovalEvent.Delegated made when made.Call is not null || made.From != recorded.Actor =>
            Replaced(recorded.ApprovalId, made.From, made.To),
        ApprovalEvent.Exempted exempted => Exempted(recorded.ApprovalId, exempted.Freezes),
        ApprovalEvent.Erased { Call: not null } => Erased(recorded.ApprovalId),
        _ => null,
    };

    private static AdminChange Overridden(Guid id, Outcome outcome) =>
        Of("request.overridden", id, "status", "pending", outcome == Outcome.Approved ? "approved" : "rejected");

    private static AdminChange Replaced(Guid id, Principal from, Principal to) =>
        Of("request.approver-replaced", id, "approver", from.Text, to.Text);

    private static AdminChange Exempted(Guid id, IEnumerable<Guid> freezes)
    {
        var ids = new JsonArray([.. freezes.Order().Select(freeze => (JsonNode)freeze.ToString())]);
        return Of("request.exempted", id, "exemptFromFreezes", new JsonArray(), ids);
    }

    private static AdminChange Erased(Guid id) => Of("request.erased", id, "erased", false, true);

    private static AdminChange Of(string type, Guid id, string field, JsonNode? before, JsonNode? after) =>
        new(type, $"request:{id}", new JsonObject { [field] = before }, new JsonObject { [field] = after });
}
