using System.ComponentModel.DataAnnotations;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Delegations;

public sealed record DelegateBody([property: Required] string? To, string? Reason, int? Revision) : ICommandBody
{
    public void Check(ValidationErrors errors)
    {
        errors.Add("to", Principal.DescribeError(To, "Must be user:NAME."), when: !Principal.TryParse(To, out _));
        TextRules.Lines(errors, "reason", Reason, TextRules.MaxRemark);
    }

    public ApprovalCommand CommandOf(Caller caller) => new ApprovalCommand.Delegate(caller, Principal.Parse(To!), Reason);
}
