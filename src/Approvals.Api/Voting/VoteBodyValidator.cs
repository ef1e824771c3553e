using System.Text.Json;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;

namespace Approvals.Api.Voting;

/// <summary>The checks that all kinds of votes have in common.</summary>
internal static class VoteBodyValidator
{
    public static void Check(ValidationErrors errors, string prefix, string? reason, string? comment, RawJson? inputs)
    {
        TextRules.Lines(errors, prefix + "reason", reason, TextRules.MaxRemark);
        TextRules.Lines(errors, prefix + "comment", comment, TextRules.MaxRemark);
        errors.Add(prefix + "inputs", "Must be a JSON object.", when: inputs is not null && inputs.Parse().ValueKind != JsonValueKind.Object);
    }
}
