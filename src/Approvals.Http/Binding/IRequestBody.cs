using Approvals.Domain.Requests;

namespace Approvals.Http.Binding;

/// <summary>A body that is validated before it is used.</summary>
public interface IRequestBody
{
    void Check(ValidationErrors errors);
}
