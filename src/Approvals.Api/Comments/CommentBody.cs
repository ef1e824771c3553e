using System.ComponentModel.DataAnnotations;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Comments;

public sealed record CommentBody([property: Required] string? Text, int? Revision) : ICommandBody
{
    public void Check(ValidationErrors errors)
    {
        TextRules.Required(errors, "text", Text);
        TextRules.Lines(errors, "text", Text, TextRules.MaxRemark);
    }

    public ApprovalCommand CommandOf(Caller caller) => new ApprovalCommand.AddComment(caller, Text!);
}
