using System.ComponentModel.DataAnnotations;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Delegations;

/// <param name="From">The approver to replace.</param>
public sealed record ReplaceBody([property: Required] string? From, [property: Required] string? To, string? Reason, int? Revision) : ICommandBody
{
    public void Check(ValidationErrors errors)
    {
        errors.Add("from", Principal.DescribeError(From, "Must be user:NAME."), when: !Principal.TryParse(From, out _));
        errors.Add("to", Principal.DescribeError(To, "Must be user:NAME."), when: !Principal.TryParse(To, out _));
        TextRules.Lines(errors, "reason", Reason, TextRules.MaxRemark);
    }

    public ApprovalCommand CommandOf(Caller caller) => new ApprovalCommand.Replace(caller, Principal.Parse(From!), Principal.Parse(To!), Reason);
}
