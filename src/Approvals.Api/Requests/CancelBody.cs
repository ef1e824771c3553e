using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Requests;

public sealed record CancelBody(string? Reason, int? Revision) : ICommandBody, IOptionalBody
{
    public void Check(ValidationErrors errors) => TextRules.Lines(errors, "reason", Reason, TextRules.MaxRemark);

    public ApprovalCommand.Cancel CommandOf(Caller caller) => new(caller, Reason);
}
