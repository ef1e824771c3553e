using System.ComponentModel.DataAnnotations;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Requests;

/// <param name="Reason">Why the approval is revoked. Everyone involved receives the reason.</param>
public sealed record RevokeBody([property: Required] string? Reason, int? Revision) : ICommandBody
{
    public void Check(ValidationErrors errors)
    {
        TextRules.Required(errors, "reason", Reason);
        TextRules.Lines(errors, "reason", Reason, TextRules.MaxRemark);
    }

    public ApprovalCommand.Revoke CommandOf(Caller caller) => new(caller, Reason!);
}
