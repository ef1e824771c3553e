using System.ComponentModel.DataAnnotations;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Voting;

public sealed record RejectBody([property: Required] string? Reason, string? Comment, RawJson? Inputs, int? Revision) : ICommandBody
{
    public void Check(ValidationErrors errors)
    {
        TextRules.Required(errors, "reason", Reason);
        VoteBodyValidator.Check(errors, "", Reason, Comment, Inputs);
    }

    public ApprovalCommand CommandOf(Caller caller) => new ApprovalCommand.CastVote(caller, Verdict.Reject) { Reason = Reason, Comment = Comment, Inputs = Inputs };
}
