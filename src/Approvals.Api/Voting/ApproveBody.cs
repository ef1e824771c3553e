using Approvals.Api.Allowances;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Voting;

public sealed record ApproveBody(string? Comment, RawJson? Inputs, int? Revision, AllowanceBody? Allowance = null) : ICommandBody, IOptionalBody
{
    public void Check(ValidationErrors errors)
    {
        VoteBodyValidator.Check(errors, "", null, Comment, Inputs);
        Allowance?.Check(errors);
    }

    public ApprovalCommand CommandOf(Caller caller) => new ApprovalCommand.CastVote(caller, Verdict.Approve) { Comment = Comment, Inputs = Inputs, Allowance = Allowance?.ToGrant() };
}
