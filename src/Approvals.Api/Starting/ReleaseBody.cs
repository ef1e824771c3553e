using System.ComponentModel.DataAnnotations;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Starting;

/// <param name="Running">The ID of the request whose run holds the group.</param>
/// <param name="Reason">How you know that the run has ended.</param>
public sealed record ReleaseBody([property: Required] string? Running, [property: Required] string? Reason, int? Revision) : ICommandBody
{
    public void Check(ValidationErrors errors)
    {
        errors.Add("running", "Must be the ID of the request whose run holds the group.", when: !Guid.TryParseExact(Running, "D", out _));
        TextRules.Required(errors, "reason", Reason);
        TextRules.Lines(errors, "reason", Reason, TextRules.MaxRemark);
    }

    public ApprovalCommand CommandOf(Caller caller) => new ApprovalCommand.ReleaseRun(caller, Guid.ParseExact(Running!, "D"), Reason!);
}
