using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using Approvals.Domain;
using Approvals.Domain.Json;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Voting;
using Approvals.Http.Binding;

namespace Approvals.Api.Voting;

public sealed record RejectBody([property: Required] string? Reason, string? Comment, RawJson? Inputs, int? Revision) : ICommandBody
{
    public bool? ChangesRequested { get; init; }

    public RawJson? Suggestion { get; init; }

    public void Check(ValidationErrors errors)
    {
        TextRules.Required(errors, "reason", Reason);
        VoteBodyValidator.Check(errors, "", Reason, Comment, Inputs);
        if (Suggestion is null)
            return;
        errors.Add("suggestion", "Must be a JSON object.", when: Suggestion.Parse().ValueKind != JsonValueKind.Object);
        errors.Add("suggestion", "Requires changesRequested to be true.", when: ChangesRequested != true);
    }

    public ApprovalCommand CommandOf(Caller caller) => new ApprovalCommand.CastVote(caller, Verdict.Reject)
    {
        Reason = Reason,
        Comment = Comment,
        Inputs = Inputs,
        Changes = ChangesRequested == true ? new RequestedChanges { Suggestion = Suggestion } : null,
    };
}
