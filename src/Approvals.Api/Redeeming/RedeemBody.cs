using System.ComponentModel.DataAnnotations;
using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Redeeming;

/// <param name="Audience">Who the token is for. The policy of the approval names it.</param>
/// <param name="ContextHash">The hash of the context that the caller is about to act on; null: it is not compared.</param>
public sealed record RedeemBody([property: Required] string? Audience, string? ContextHash) : ICommandBody
{
    int? ICommandBody.Revision => null;

    public void Check(ValidationErrors errors)
    {
        TextRules.Required(errors, "audience", Audience);
        TextRules.OneLine(errors, "audience", Audience, TextRules.MaxId);
        TextRules.OneLine(errors, "contextHash", ContextHash, TextRules.MaxId);
    }
}
