using Approvals.Domain.Requests;
using Approvals.Http.Binding;

namespace Approvals.Api.Starting;

/// <param name="ReportsResult">True if the caller will report a result. Until then, newer runs of its concurrency group wait.</param>
public sealed record StartBody(bool? ReportsResult) : IRequestBody, IOptionalBody
{
    public void Check(ValidationErrors errors)
    {
        // Every value is valid.
    }
}
