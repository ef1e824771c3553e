using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Starting;

/// <param name="ReportsResult">True if the caller will report a result. Until then, newer runs of its concurrency group wait.</param>
/// <param name="Claim">If false, the start does not use up the approval, so any process can repeat it. Defaults to true.</param>
public sealed record StartBody(bool? ReportsResult, bool? Claim) : IRequestBody, IOptionalBody
{
    public void Check(ValidationErrors errors)
    {
        // Every value is valid.
    }
}
