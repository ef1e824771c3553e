using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Support;

/// <summary>Creates commands with default texts, so that a test reads as a sentence.</summary>
internal static class Commands
{
    public static ApprovalCommand.Create Create(ApprovalRequest request, MinimumPolicy? minimum = null, Caller? by = null) =>
        new(by ?? Some.Rita, request, minimum ?? MinimumPolicy.None);

    public static ApprovalCommand.CastVote Approve(Caller by, string? comment = null, string? inputs = null) =>
        new(by, Verdict.Approve) { Comment = comment, Inputs = inputs is null ? null : new RawJson(inputs) };

    public static ApprovalCommand.CastVote Reject(Caller by, string reason = "Not today", string? inputs = null) =>
        new(by, Verdict.Reject) { Reason = reason, Inputs = inputs is null ? null : new RawJson(inputs) };

    public static ApprovalCommand.RetractVote Retract(Caller by) => new(by);

    public static ApprovalCommand.Delegate DelegateTo(Caller from, Caller to) => new(from, to.Self, "On holiday");

    public static ApprovalCommand.Delegate DelegateTo(Caller from, Principal to) => new(from, to, "On holiday");

    public static ApprovalCommand.RevokeDelegation RevokeDelegation(Caller from) => new(from);

    public static ApprovalCommand.AddComment Comment(Caller by, string text = "Looks fine") => new(by, text);

    public static ApprovalCommand.Remind Remind(Caller by) => new(by);

    public static ApprovalCommand.Cancel Cancel(Caller by) => new(by, "No longer needed");

    public static ApprovalCommand.Override Override(Caller by, Outcome outcome = Outcome.Approved) => new(by, outcome, "The site is down");

    public static ApprovalCommand.Erase Erase(Caller by) => new(by, "Asked to be forgotten");

    public static ApprovalCommand.RunDueTimers RunDueTimers() => new();
}
