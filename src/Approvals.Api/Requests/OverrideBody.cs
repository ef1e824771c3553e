using System.ComponentModel.DataAnnotations;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Requests;

public sealed record OverrideBody([property: Required] string? Outcome, [property: Required] string? Reason, int? Revision) : ICommandBody
{
    public void Check(ValidationErrors errors)
    {
        errors.Add("outcome", "Must be one of: approved, rejected.", when: Outcome is not ("approved" or "rejected"));
        TextRules.Required(errors, "reason", Reason);
        TextRules.Lines(errors, "reason", Reason, TextRules.MaxRemark);
    }

    public ApprovalCommand CommandOf(Caller caller) => new ApprovalCommand.Override(caller, Outcome == "approved" ? Domain.Outcome.Approved : Domain.Outcome.Rejected, Reason!);
}
