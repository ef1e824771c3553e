using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Domain.Voting;
using Approvals.Facts.Suggestions;

namespace Approvals.Application.Commands;

/// <summary>Prepares a request for changes. An entity cannot, because it does not know what approvers are shown.</summary>
internal static class ChangeSuggestions
{
    /// <returns>The command to send, or the refusal of its suggestion.</returns>
    public static async ValueTask<(ApprovalCommand Command, Refusal? Refusal)> PrepareAsync(
        Guid id, ApprovalCommand command, IApprovalReader reader, CancellationToken cancellationToken)
    {
        if (command is not ApprovalCommand.CastVote { Changes.Suggestion: { } suggestion } vote)
            return (command, null);
        // The entity refuses such a vote, or recognizes it as a repeat.
        if (await reader.FindAsync(id, vote.Caller, cancellationToken) is not Approval.Pending { Request: var request })
            return (vote with { Changes = new RequestedChanges() }, null);

        var errors = new ValidationErrors();
        SuggestedValues.Check(errors, request, suggestion, cancellationToken);
        if (errors.Any)
            return (command, Refusal.Invalid(errors.ToErrors()));

        var values = SuggestedValues.Of(request, suggestion, cancellationToken);
        if (values.Count == 0)
            return (vote with { Changes = new RequestedChanges() }, null);
        var reason = SuggestedValues.ReasonWith(vote.Reason ?? "", values);
        return (vote with { Changes = new RequestedChanges { Suggestion = suggestion, DecisionReason = reason } }, null);
    }
}
